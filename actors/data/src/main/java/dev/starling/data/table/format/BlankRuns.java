package dev.starling.data.table.format;

import java.io.IOException;
import java.io.Reader;

/**
 * A reader that converts whitespace-delimited text to tab-delimited text. Each run of spaces and
 * tabs becomes one tab; runs at the start or end of a line are dropped, and quoted whitespace is
 * preserved. Used by one thread.
 */
final class BlankRuns extends Reader {
  private final Reader in;
  private boolean quoted;
  private boolean atLineStart = true;
  private int ahead = NONE;

  private static final int NONE = -2;

  BlankRuns(Reader in) {
    this.in = in;
  }

  @Override
  public int read() throws IOException {
    int c = next();
    if (c == '"') {
      quoted = !quoted;
    }
    if (quoted || !isBlank(c)) {
      atLineStart = c == '\n' || c == '\r';
      return c;
    }
    while (isBlank(c)) {
      c = next();
    }
    ahead = c;
    boolean separates = !atLineStart && c != '\n' && c != '\r' && c >= 0;
    return separates ? '\t' : read();
  }

  private int next() throws IOException {
    int c = ahead == NONE ? in.read() : ahead;
    ahead = NONE;
    return c;
  }

  private static boolean isBlank(int c) {
    return c == ' ' || c == '\t';
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    int count = 0;
    while (count < length) {
      int c = read();
      if (c < 0) {
        return count == 0 ? -1 : count;
      }
      buffer[offset + count++] = (char) c;
    }
    return count;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
