package dev.starling.saved;

import dev.starling.check.Check;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes a parameter vector as a one-dimensional little-endian float32 array in NumPy's
 * {@code .npy} format, version 1.0 ("NumPy Enhancement Proposal 1 — A simple file format for NumPy
 * arrays"), which {@code numpy.load} reads. The file consists of the magic string, the version, a
 * two-byte header length, the header (a Python literal, padded with spaces so that the data starts
 * at a multiple of 64 bytes), and the data. Stateless.
 */
public final class NpyFile {
  private static final byte[] MAGIC = {(byte) 0x93, 'N', 'U', 'M', 'P', 'Y', 1, 0};
  private static final int PREFIX_BYTES = MAGIC.length + Short.BYTES;
  private static final int ALIGNMENT_BYTES = 64;
  private static final int CHUNK_BYTES = 1 << 16;
  private static final Pattern DESCR = Pattern.compile("'descr'\\s*:\\s*'([^']*)'");
  private static final Pattern FORTRAN = Pattern.compile("'fortran_order'\\s*:\\s*(\\w+)");
  private static final Pattern SHAPE = Pattern.compile("'shape'\\s*:\\s*\\(\\s*(\\d+)\\s*,\\s*\\)");

  private NpyFile() {}

  /** Writes the array, overwriting any existing file. */
  public static void write(Path file, float[] values) {
    write(file, FloatBuffer.wrap(values));
  }

  /**
   * Writes the remaining values of a heap or direct buffer, overwriting any existing file. The
   * buffer's position is unchanged. Does not fsync; durability is the caller's responsibility.
   *
   * @throws UncheckedIOException if the file cannot be written
   */
  public static void write(Path file, FloatBuffer values) {
    write(file, values.remaining(), index -> values.get(values.position() + index));
  }

  /** Writes {@code length} values by their index, with one chunk of them on the heap at a time. */
  public static void write(Path file, int length, IntToDoubleFunction values) {
    try (OutputStream out = Files.newOutputStream(file)) {
      out.write(header(length));
      int chunkBytes = (int) Math.min(CHUNK_BYTES, (long) length * Float.BYTES);
      ByteBuffer chunk = ByteBuffer.allocate(chunkBytes).order(ByteOrder.LITTLE_ENDIAN);
      for (int next = 0; next < length; ) {
        chunk.clear();
        while (next < length && chunk.hasRemaining()) {
          chunk.putFloat((float) values.applyAsDouble(next++));
        }
        out.write(chunk.array(), 0, chunk.position());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + IoErrors.reason(e), e);
    }
  }

  /**
   * Concatenates the arrays in the files {@code parts} into one file, holding at most one chunk in
   * memory at a time.
   *
   * @throws UncheckedIOException if a part cannot be read or the file cannot be written
   */
  public static void join(Path file, List<Path> parts) {
    try (OutputStream out = Files.newOutputStream(file)) {
      long length = 0;
      for (Path part : parts) {
        try (InputStream in = Files.newInputStream(part)) {
          length += lengthOf(part, in);
        }
      }
      out.write(header(Math.toIntExact(length)));
      for (Path part : parts) {
        try (InputStream in = Files.newInputStream(part)) {
          lengthOf(part, in);
          in.transferTo(out);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file + ": " + IoErrors.reason(e), e);
    }
  }

  /**
   * Reads a one-dimensional little-endian float32 array.
   *
   * @throws IllegalArgumentException if the file has another format or is truncated; the message
   *     names the file and the problem
   * @throws UncheckedIOException if the file cannot be read
   */
  public static float[] read(Path file) {
    return read(file, 0, Integer.MAX_VALUE);
  }

  /**
   * Reads at most {@code count} values, starting at index {@code from}.
   *
   * @return fewer values at the end of the file, and none past it
   */
  public static float[] read(Path file, long from, int count) {
    try (InputStream in = Files.newInputStream(file)) {
      int length = lengthOf(file, in);
      long skipped = Math.min(from, length);
      in.skipNBytes(skipped * Float.BYTES);
      return readFloats(in, (int) Math.min(count, length - skipped));
    } catch (EOFException error) {
      throw new IllegalArgumentException(file + ": truncated, ends within its header", error);
    } catch (IOException error) {
      throw new UncheckedIOException("cannot read " + file + ": " + IoErrors.reason(error), error);
    }
  }

  /** Validates the header and returns the array length, leaving the stream at the first value. */
  private static int lengthOf(Path file, InputStream in) throws IOException {
    ByteBuffer prefix = readFully(in, PREFIX_BYTES);
    byte[] magic = new byte[MAGIC.length];
    prefix.get(magic);
    Check.argument(Arrays.equals(magic, MAGIC), "%s: not an .npy file of version 1.0", file);
    int headerBytes = Short.toUnsignedInt(prefix.getShort());
    ByteBuffer header = readFully(in, headerBytes);
    int length = length(file, StandardCharsets.ISO_8859_1.decode(header).toString());
    requireSize(file, PREFIX_BYTES + headerBytes + (long) length * Float.BYTES);
    return length;
  }

  private static byte[] header(int length) {
    String literal = "{'descr': '<f4', 'fortran_order': False, 'shape': (" + length + ",), }";
    int unpadded = PREFIX_BYTES + literal.length() + 1;
    int blanks = Math.floorMod(-unpadded, ALIGNMENT_BYTES);
    byte[] text = (literal + " ".repeat(blanks) + "\n").getBytes(StandardCharsets.ISO_8859_1);
    return ByteBuffer.allocate(PREFIX_BYTES + text.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(MAGIC)
        .putShort((short) text.length)
        .put(text)
        .array();
  }

  private static int length(Path file, String header) {
    require(file, DESCR, header, "<f4", "little-endian float32");
    require(file, FORTRAN, header, "False", "C order");
    Matcher shape = SHAPE.matcher(header);
    if (!shape.find()) {
      throw new IllegalArgumentException(
          file + ": must have one dimension, its header is " + header.strip());
    }
    try {
      return Integer.parseInt(shape.group(1));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          file + ": " + shape.group(1) + " values, more than an array holds", e);
    }
  }

  private static void require(
      Path file, Pattern key, String header, String value, String expected) {
    Matcher found = key.matcher(header);
    if (!found.find() || !found.group(1).equals(value)) {
      throw new IllegalArgumentException(
          file + ": must be " + expected + ", its header is " + header.strip());
    }
  }

  private static void requireSize(Path file, long bytes) throws IOException {
    if (Files.size(file) != bytes) {
      throw new IllegalArgumentException(
          "%s: %d bytes, but its header declares %d: the file is truncated or damaged"
              .formatted(file, Files.size(file), bytes));
    }
  }

  private static float[] readFloats(InputStream in, int length) throws IOException {
    float[] values = new float[length];
    int done = 0;
    while (done < length) {
      int count = Math.min(length - done, CHUNK_BYTES / Float.BYTES);
      readFully(in, count * Float.BYTES).asFloatBuffer().get(values, done, count);
      done += count;
    }
    return values;
  }

  private static ByteBuffer readFully(InputStream in, int bytes) throws IOException {
    byte[] read = new byte[bytes];
    new DataInputStream(in).readFully(read);
    return ByteBuffer.wrap(read).order(ByteOrder.LITTLE_ENDIAN);
  }
}
