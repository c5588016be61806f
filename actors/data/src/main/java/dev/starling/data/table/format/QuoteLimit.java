package dev.starling.data.table.format;

import dev.starling.data.DataException;
import java.io.IOException;
import java.io.Reader;

/**
 * A parser's text, which refuses a long cell with line breaks: its closing quote is probably
 * missing, and it would take up the rest of the file. A cell within one line has only the limit of
 * that line. Used by one thread.
 */
final class QuoteLimit extends Reader {
  static final int MAX_CHARS = 1 << 20;

  private final String name;
  private final Reader text;
  private final Row row;
  private long line = -1;
  private int cells;
  private long charsInCell;
  private boolean hasLineBreak;

  /**
   * @param row the parser's buffer, which shows whether a cell has ended since the last read
   */
  QuoteLimit(String name, Reader text, Row row) {
    this.name = name;
    this.text = text;
    this.row = row;
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    if (row.line() != line || row.size() != cells) {
      line = row.line();
      cells = row.size();
      charsInCell = 0;
      hasLineBreak = false;
    } else if (hasLineBreak && charsInCell > MAX_CHARS) {
      String reason =
          "row %d, column %d opens a quote that is not closed within %,d characters, the limit for a cell with line breaks; close the quote, or remove the cell's line breaks";
      throw new DataException(name + ": " + reason.formatted(line, cells + 1, MAX_CHARS))
          .sharing(reason, line, cells + 1L, MAX_CHARS);
    }
    int count = text.read(buffer, offset, length);
    for (int i = offset; i < offset + count && !hasLineBreak; i++) {
      hasLineBreak = buffer[i] == '\n' || buffer[i] == '\r';
    }
    charsInCell += Math.max(0, count);
    return count;
  }

  @Override
  public void close() throws IOException {
    text.close();
  }
}
