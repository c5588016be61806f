package dev.starling.data;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * A part of a run's plan in the zlib format, for the control message that takes it to the nodes.
 *
 * @param bytes empty for {@link #NONE}
 */
@SuppressWarnings("ArrayRecordComponent") // Compared by content.
public record Deflated(byte[] bytes) {
  public static final Deflated NONE = new Deflated(new byte[0]);

  /** The plans of a run travel in one control message, of at most 4 MiB. */
  public static final int MAX_SENT_BYTES = 3 << 20;

  /** Compresses texts without a NUL, such as JSON. */
  public static Deflated ofTexts(String... texts) {
    return of(String.join("\0", texts).getBytes(StandardCharsets.UTF_8), Deflater.DEFAULT_STRATEGY);
  }

  /** Compresses random draws of a few values, without a futile and slow search for repetitions. */
  public static Deflated ofDraws(byte[] draws) {
    return of(draws, Deflater.HUFFMAN_ONLY);
  }

  private static Deflated of(byte[] plain, int strategy) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Deflater deflater = new Deflater();
    deflater.setStrategy(strategy);
    try (OutputStream out = new DeflaterOutputStream(bytes, deflater)) {
      out.write(plain);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    } finally {
      deflater.end();
    }
    return new Deflated(bytes.toByteArray());
  }

  /**
   * @throws DataException with the message {@code tooLarge}, above {@link #MAX_SENT_BYTES}
   */
  public Deflated requireSendable(String tooLarge) {
    if (bytes.length > MAX_SENT_BYTES) {
      throw new DataException(tooLarge);
    }
    return this;
  }

  public boolean isPresent() {
    return bytes.length > 0;
  }

  /** Reverses {@link #ofTexts}. */
  public String[] texts() {
    return new String(inflated(), StandardCharsets.UTF_8).split("\0", -1);
  }

  /**
   * @throws UncheckedIOException if the bytes are damaged or absent
   */
  public byte[] inflated() {
    try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
      return in.readAllBytes();
    } catch (IOException error) {
      throw new UncheckedIOException(error.getMessage(), error);
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Deflated deflated && Arrays.equals(bytes, deflated.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return bytes.length + " bytes";
  }
}
