package dev.starling.data.schema;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A schema with further facts about its columns, compressed for the control message that takes a
 * plan to the nodes.
 *
 * @param deflated the text of {@code schema.json}, a NUL, which JSON never has, and the appendix
 */
@SuppressWarnings("ArrayRecordComponent") // Compared by content.
public record PackedSchema(byte[] deflated) {
  public static final PackedSchema NONE = new PackedSchema(new byte[0]);

  /** A plan travels in one control message, of at most 4 MiB. */
  private static final int MAX_BYTES = 3 << 20;

  /**
   * @param tooLarge the message for a result of more than 3 MiB
   * @throws DataException with that message
   */
  public static PackedSchema of(DataSchema schema, String appendix, String tooLarge) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new DeflaterOutputStream(bytes)) {
      String text = SchemaJson.write(AgreedSchema.of(schema)) + '\0' + appendix;
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    if (bytes.size() > MAX_BYTES) {
      throw new DataException(tooLarge);
    }
    return new PackedSchema(bytes.toByteArray());
  }

  public DataSchema schema() {
    return SchemaJson.read(inflated()[0]).data();
  }

  public String appendix() {
    return inflated()[1];
  }

  private String[] inflated() {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(deflated))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\0", 2);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PackedSchema packed && Arrays.equals(deflated, packed.deflated);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(deflated);
  }

  @Override
  public String toString() {
    return deflated.length + " bytes";
  }
}
