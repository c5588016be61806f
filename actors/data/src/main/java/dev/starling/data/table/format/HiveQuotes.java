package dev.starling.data.table.format;

import java.io.IOException;
import java.io.Reader;

/**
 * Converts text that is delimited by Ctrl-A to RFC 4180. Hive quotes nothing, but CSV writers with
 * that delimiter do. So quotes that enclose a whole cell stay, and all others become characters of
 * their cell. Each cell is parsed alone, so it means the same in every file. Used by one thread.
 */
final class HiveQuotes extends Reader {
  private static final char MARK = Separator.HIVE.mark();

  private final Reader in;
  private final char[] chunk = new char[1 << 13];
  private final StringBuilder text = new StringBuilder();

  /** The position in {@link #text} of the next character to pass on. */
  private int at;

  /** The number of characters from {@link #at} on that belong to a converted cell. */
  private int converted;

  private boolean startsCell = true;

  HiveQuotes(Reader in) {
    this.in = in;
  }

  @Override
  public int read(char[] buffer, int offset, int wanted) throws IOException {
    if (at >= chunk.length) {
      text.delete(0, at);
      at = 0;
    }
    int count = 0;
    // Only the first character and a quoted cell wait for input, as rows may come from a pipe.
    while (count < wanted && (at < text.length() || (count == 0 && charAt(at) >= 0))) {
      char c = text.charAt(at);
      if (c == '"' && startsCell && converted == 0) {
        int end = endOfQuotedCell();
        converted = (end < 0 ? quoteCell() : end) - at;
      }
      converted = Math.max(0, converted - 1);
      startsCell = endsCell(c) || (startsCell && c <= ' ');
      buffer[offset + count++] = c;
      at++;
    }
    return count == 0 && wanted > 0 ? -1 : count;
  }

  /**
   * Returns the position after the cell that the next quote opens; −1 if no quote closes that cell,
   * or only one beyond both a delimiter and a line break, that is, in another row.
   */
  private int endOfQuotedCell() throws IOException {
    boolean hasMark = false;
    boolean hasBreak = false;
    int end = at + 1;
    while (charAt(end) >= 0 && !(hasBreak && (hasMark || end - at > QuoteLimit.MAX_CHARS))) {
      int c = charAt(end++);
      hasMark |= c == MARK;
      hasBreak |= c == '\n' || c == '\r';
      if (c == '"' && charAt(end) == '"') {
        end++;
      } else if (c == '"') {
        while (!endsCell(charAt(end)) && charAt(end) <= ' ') {
          end++;
        }
        return endsCell(charAt(end)) ? end : -1;
      }
    }
    return -1;
  }

  /** Quotes the text up to the next delimiter or line break, and returns the position after it. */
  private int quoteCell() throws IOException {
    int end = at;
    while (!endsCell(charAt(end))) {
      end++;
    }
    String quoted = '"' + text.substring(at, end).replace("\"", "\"\"") + '"';
    text.replace(at, end, quoted);
    return at + quoted.length();
  }

  private static boolean endsCell(int c) {
    return c < 0 || c == MARK || c == '\n' || c == '\r';
  }

  /** Returns −1 at the end of the input. */
  private int charAt(int position) throws IOException {
    if (position == text.length()) {
      text.append(chunk, 0, Math.max(0, in.read(chunk)));
    }
    return position < text.length() ? text.charAt(position) : -1;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
