package dev.starling.data;

import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.io.function.Uncheck;

/**
 * Encodes the summaries of tables that nodes send to the submitter. They are written to a {@link
 * DataOutput}, and read from a {@link ByteBuffer}, which has the same byte order. Stateless.
 */
public final class Bytes {

  private Bytes() {}

  public static byte[] of(IOConsumer<DataOutput> encoder) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Uncheck.accept(encoder, new DataOutputStream(bytes));
    return bytes.toByteArray();
  }

  /** Writes a text of any length, whereas {@link DataOutput#writeUTF} stops at 64 KiB. */
  public static void writeText(DataOutput out, String text) throws IOException {
    writeArray(out, text.getBytes(StandardCharsets.UTF_8));
  }

  public static String readText(ByteBuffer in) {
    return new String(readArray(in), StandardCharsets.UTF_8);
  }

  public static void writeArray(DataOutput out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  public static byte[] readArray(ByteBuffer in) {
    byte[] bytes = new byte[Objects.checkIndex(in.getInt(), in.remaining() + 1)];
    in.get(bytes);
    return bytes;
  }
}
