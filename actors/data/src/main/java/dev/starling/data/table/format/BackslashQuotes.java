package dev.starling.data.table.format;

import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.io.Reader;

/**
 * Converts Spark's CSV to that of RFC 4180. Within quotes, Spark puts a backslash before a quote
 * and before a backslash. Used by one thread.
 */
final class BackslashQuotes extends Reader {
  private static final String BOUNDARIES = ",;|\t \r\n\u0001";

  /** The characters inspected of a text whose length is unknown, as when its encoding is stated. */
  private static final int HEAD_CHARS = 1 << 24;

  private final Reader in;
  private final char[] chunk = new char[1 << 13];
  private int at;
  private int length;
  private boolean isQuoted;
  private boolean owesQuote;

  BackslashQuotes(Reader in) {
    this.in = in;
  }

  /** Returns whether the quotes of a text are sound only if backslashes escape them. */
  static boolean areIn(TextFile file) {
    return file.mayHaveEscapedQuote() && !isSound(file, '"') && isSound(file, '\\');
  }

  /** Returns whether each quote that is not escaped starts or ends a cell. */
  private static boolean isSound(TextFile file, char escape) {
    try (BackslashQuotes text = new BackslashQuotes(file.open())) {
      boolean isOpen = false;
      long left = file.scannedLines() > 0 ? Long.MAX_VALUE : HEAD_CHARS;
      for (int before = '\n', c = text.next();
          c >= 0 && --left > (isOpen ? -QuoteLimit.MAX_CHARS : 0);
          before = c, c = text.next()) {
        if (isOpen && c == escape && (text.peek() == '"' || text.peek() == escape)) {
          text.next();
        } else if (c == '"') {
          int outside = isOpen ? text.peek() : before;
          if (outside >= 0 && BOUNDARIES.indexOf(outside) < 0) {
            return false;
          }
          isOpen = !isOpen;
        }
      }
      return !isOpen;
    } catch (IOException error) {
      throw file.unreadable(error);
    }
  }

  private int peek() throws IOException {
    if (at == length) {
      at = 0;
      length = Math.max(0, in.read(chunk));
    }
    return at < length ? chunk[at] : -1;
  }

  private int next() throws IOException {
    return peek() < 0 ? -1 : chunk[at++];
  }

  @Override
  public int read(char[] buffer, int offset, int wanted) throws IOException {
    int count = 0;
    // Only the first character waits for input, so that rows from a pipe are passed on at once.
    while (count < wanted && (owesQuote || at < length || (count == 0 && peek() >= 0))) {
      int c = owesQuote ? '"' : next();
      isQuoted ^= c == '"' && !owesQuote;
      boolean isEscape = isQuoted && c == '\\' && (peek() == '"' || peek() == '\\');
      c = isEscape ? next() : c;
      owesQuote = isEscape && c == '"';
      buffer[offset + count++] = (char) c;
    }
    return count == 0 && wanted > 0 ? -1 : count;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
