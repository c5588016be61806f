package dev.starling.data.text;

import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * A stream that refuses a line that is too long to parse, before any reader has stored it. Used by
 * one thread.
 *
 * <p>A line may take a 24th of the heap, up to 128 MB.
 */
final class LineLimit extends InputStream {
  /** The longest line with any heap. */
  static final int MAX_BYTES = 1 << 27;

  /** Heap per byte of a line: growing buffers of chars, and the copies for inferring the format. */
  private static final int HEAP_PER_BYTE = 24;

  private final String name;
  private final InputStream in;
  private final long limitBytes;
  private long line = 1;
  private long length;
  private boolean hasEscapedQuote;
  private boolean endsInBackslash;

  LineLimit(String name, InputStream in, long heapBytes) {
    this.name = name;
    this.in = in;
    limitBytes = Math.min(MAX_BYTES, heapBytes / HEAP_PER_BYTE);
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] buffer, int offset, int wanted) throws IOException {
    int count = in.read(buffer, offset, wanted);
    int lineStart = offset;
    for (int i = offset; i < offset + count; i++) {
      // Most bytes fail the first comparison, which keeps this loop short.
      if ((buffer[i] & 0xFF) <= '\r' && isLineEnd(buffer[i])) {
        if (length + i - lineStart > limitBytes) {
          throw tooLong(length + i - lineStart);
        }
        line += buffer[i] == '\n' ? 1 : 0;
        length = 0;
        lineStart = i + 1;
      }
    }
    if (count > 0 && !hasEscapedQuote) {
      // String's search is vectorized.
      hasEscapedQuote =
          (endsInBackslash && buffer[offset] == '"')
              || new String(buffer, offset, count, StandardCharsets.ISO_8859_1).contains("\\\"");
      endsInBackslash = buffer[offset + count - 1] == '\\';
    }
    length += Math.max(0, offset + count - lineStart);
    if (length > limitBytes) {
      throw tooLong(length + restOfLine());
    }
    return count;
  }

  /** Returns the number of lines read so far, counting line feeds only. */
  long lines() {
    return line;
  }

  boolean hasEscapedQuote() {
    return hasEscapedQuote;
  }

  private static boolean isLineEnd(byte b) {
    return b == '\n' || b == '\r';
  }

  /** Counts the remaining bytes of the line without storing them, up to {@link #MAX_BYTES}. */
  private long restOfLine() throws IOException {
    long rest = 0;
    boolean continues = true;
    byte[] chunk = new byte[1 << 16];
    while (continues && length + rest <= MAX_BYTES) {
      int count = in.read(chunk);
      int part = 0;
      while (part < count && !isLineEnd(chunk[part])) {
        part++;
      }
      rest += part;
      continues = part == count;
    }
    return rest;
  }

  private DataException tooLong(long bytes) {
    if (bytes <= MAX_BYTES) {
      return HeapFullException.pastLimit(
          "%s: line %d has %,d bytes, and the Java heap limits a line to %,d"
              .formatted(name, line, bytes, limitBytes),
          bytes * HEAP_PER_BYTE,
          "shorten the line");
    }
    return new DataException(
            "%s: line %d is longer than the limit of %d MB; each sample needs a line of its own"
                .formatted(name, line, MAX_BYTES >> 20))
        .sharing(
            "line %d is longer than the limit of %d MB; each sample needs a line of its own",
            line, MAX_BYTES >> 20);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
