package dev.starling.data.table.format;

import java.io.IOException;
import java.io.Reader;
import java.util.Arrays;

/**
 * Cuts delimited text between rows, so that other threads can parse the pieces. Used by one thread.
 */
final class TextCutter {
  private static final int READ_CHARS = 1 << 16;

  /** Whole rows, and the number of lines before them. */
  record Piece(char[] text, long linesBefore, boolean hasQuotes) {}

  private final Reader in;
  private final char mark;
  private final int maxRows;
  private final int maxChars;
  private char[] text = new char[READ_CHARS];
  private int length;
  private long lines;

  /** Ends a piece with the row that reaches {@code maxRows} or {@code maxChars}. */
  TextCutter(Reader in, char mark, int maxRows, int maxChars) {
    this.in = in;
    this.mark = mark;
    this.maxRows = maxRows;
    this.maxChars = maxChars;
  }

  /** Returns the number of lines in the pieces so far. */
  long lines() {
    return lines;
  }

  /** Returns null at the end of the text. */
  Piece next() throws IOException {
    long linesBefore = lines;
    boolean hasQuotes = false;
    int opened = -1;
    int closed = -1;
    int firstBreakInCell = -1;
    int rows = 0;
    int end = 0;
    // The parser refuses a quote that stays open for so long, so the rest need not be held.
    while (has(end)
        && (firstBreakInCell < 0 || end - firstBreakInCell < 3 * QuoteLimit.MAX_CHARS)) {
      end = skipPlain(end);
      char c = text[end++];
      if (c == '"') {
        hasQuotes = true;
        if (opened >= 0) {
          opened = -1;
          closed = end;
          firstBreakInCell = -1;
        } else if (closed == end - 1 || startsCell(end - 1)) {
          opened = end;
        }
      }
      if (c == '\n' || !has(end) || (c == '\r' && text[end] != '\n')) {
        lines++;
        if (opened >= 0 && firstBreakInCell < 0) {
          firstBreakInCell = end;
        }
        if (opened < 0 && (++rows == maxRows || end >= maxChars)) {
          break;
        }
      }
    }
    Piece piece = new Piece(Arrays.copyOf(text, end), linesBefore, hasQuotes);
    length -= end;
    System.arraycopy(text, end, text, 0, length);
    return end == 0 ? null : piece;
  }

  /** Returns the next position that may hold a quote or a line break, or else the last one read. */
  private int skipPlain(int from) {
    for (int at = from; at < length; at++) {
      if (text[at] <= '"') {
        return at;
      }
    }
    return length - 1;
  }

  /** A quote after other characters, as in 5", is an ordinary character. */
  private boolean startsCell(int quote) {
    for (int at = quote - 1;
        at >= 0 && text[at] != mark && text[at] != '\n' && text[at] != '\r';
        at--) {
      if (text[at] > ' ') {
        return false;
      }
    }
    return true;
  }

  private boolean has(int position) throws IOException {
    if (position == length) {
      text = length + READ_CHARS > text.length ? Arrays.copyOf(text, 2 * text.length) : text;
      length += Math.max(0, in.read(text, length, READ_CHARS));
    }
    return position < length;
  }
}
