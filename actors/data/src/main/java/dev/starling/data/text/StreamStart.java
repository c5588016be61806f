package dev.starling.data.text;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import org.apache.commons.lang3.ArrayUtils;

/** A single-pass stream whose head is buffered so that it can be inspected first. */
public record StreamStart(byte[] start, boolean isWhole, InputStream rest) {
  private static final int HEAD_BYTES = 1 << 18;

  /** Blocks until the head buffer is full and holds two lines, or the stream ends. */
  public static StreamStart of(String name, InputStream in) throws IOException {
    InputStream plain = DataFile.unzipped(in);
    InputStream limited = new LineLimit(name, plain, Runtime.getRuntime().maxMemory());
    ByteArrayOutputStream start = new ByteArrayOutputStream();
    int feeds = 0;
    int returns = 0;
    boolean isWhole = false;
    while (!isWhole && Math.max(feeds, returns) < 2) {
      byte[] chunk = limited.readNBytes(HEAD_BYTES);
      start.writeBytes(chunk);
      isWhole = chunk.length < HEAD_BYTES;
      for (byte b : chunk) {
        feeds += b == '\n' ? 1 : 0;
        returns += b == '\r' ? 1 : 0;
      }
    }
    return new StreamStart(start.toByteArray(), isWhole, plain);
  }

  /** Returns the complete lines of the buffered head. May be called repeatedly. */
  public InputStream head() {
    return new ByteArrayInputStream(isWhole ? start : Arrays.copyOf(start, lastLineEnd()));
  }

  /** Returns the whole stream. May be read only once. */
  public InputStream all() {
    return new SequenceInputStream(new ByteArrayInputStream(start), rest);
  }

  private int lastLineEnd() {
    int end = ArrayUtils.lastIndexOf(start, (byte) '\n') + 1;
    // In UTF-16 the newline's second byte may follow.
    boolean isHalf = end > 0 && end < start.length && start[end] == 0;
    return end == 0 ? start.length : isHalf ? end + 1 : end;
  }
}
