package dev.starling.data.table;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The whitespace-trimmed cells of one row. The buffers are reused, so the content is valid only
 * until the next row is read. Used by one thread.
 */
public final class Row extends AbstractBaseCsvCallbackHandler<Row> {
  private char[] text = new char[1 << 10];
  private int[] ends = new int[1 << 5];
  private static final char FIRST_ACCENT = '\u0300';
  private static final char LAST_ACCENT = '\u036F';

  private boolean[] quoted = new boolean[1 << 5];
  private int size;
  private long line;

  @Override
  protected void handleBegin(long startingLineNumber) {
    size = 0;
    line = startingLineNumber;
  }

  @Override
  protected void handleField(int column, char[] buffer, int first, int count, boolean isQuoted) {
    if (hasAccentApart(buffer, first, count)) {
      String composed = Normalizer.normalize(new String(buffer, first, count), Normalizer.Form.NFC);
      take(column, composed.toCharArray(), 0, composed.length(), isQuoted);
    } else {
      take(column, buffer, first, count, isQuoted);
    }
  }

  /**
   * Detects combining accents. Some programs write é as two characters, and both forms must be the
   * same category.
   */
  private static boolean hasAccentApart(char[] buffer, int first, int count) {
    for (int i = first; i < first + count; i++) {
      if (buffer[i] >= FIRST_ACCENT && buffer[i] <= LAST_ACCENT) {
        return true;
      }
    }
    return false;
  }

  private void take(int column, char[] buffer, int first, int count, boolean isQuoted) {
    int offset = first;
    int length = count;
    while (length > 0 && isBlank(buffer[offset])) {
      offset++;
      length--;
    }
    while (length > 0 && isBlank(buffer[offset + length - 1])) {
      length--;
    }
    int from = start(column);
    if (from + length > text.length) {
      text = Arrays.copyOf(text, Math.max(2 * text.length, from + length));
    }
    if (column >= ends.length) {
      ends = Arrays.copyOf(ends, 2 * ends.length);
      quoted = Arrays.copyOf(quoted, ends.length);
    }
    System.arraycopy(buffer, offset, text, from, length);
    ends[column] = from + length;
    quoted[column] = isQuoted;
    size = column + 1;
  }

  /**
   * Also trims no-break spaces, which come from web pages, and NULs, which come from fixed-width
   * exports.
   */
  private static boolean isBlank(char c) {
    return c <= ' ' || c == '\u00A0';
  }

  /** Returns {@code cell} as a row holds it: trimmed, and with its accents composed. */
  public static String normalized(String cell) {
    Row row = new Row();
    row.handleField(0, cell.toCharArray(), 0, cell.length(), false);
    return row.cell(0);
  }

  @Override
  protected Row buildRecord() {
    return this;
  }

  /** Replaces the content with cells that another parser has read, and returns this row. */
  Row set(long line, List<String> cells) {
    handleBegin(line);
    for (int column = 0; column < cells.size(); column++) {
      String cell = cells.get(column);
      handleField(column, cell.toCharArray(), 0, cell.length(), false);
    }
    return this;
  }

  /** Returns whether a cell equals {@code other}, ignoring case. Allocates nothing. */
  boolean is(int column, String other) {
    int from = start(column);
    boolean isSame = end(column) - from == other.length();
    for (int i = 0; isSame && i < other.length(); i++) {
      isSame = Character.toLowerCase(text[from + i]) == Character.toLowerCase(other.charAt(i));
    }
    return isSame;
  }

  /** Returns the one-based line number at which the row starts. */
  public long line() {
    return line;
  }

  public int size() {
    return size;
  }

  /** Returns the buffer that {@link #start} and {@link #end} index into. */
  public char[] chars() {
    return text;
  }

  public int start(int column) {
    return column == 0 ? 0 : ends[column - 1];
  }

  public int end(int column) {
    return ends[column];
  }

  public boolean isQuoted(int column) {
    return quoted[column];
  }

  public boolean isEmpty(int column) {
    return start(column) == end(column);
  }

  public String cell(int column) {
    return new String(text, start(column), end(column) - start(column));
  }

  List<String> cells() {
    List<String> cells = new ArrayList<>(size);
    for (int column = 0; column < size; column++) {
      cells.add(cell(column));
    }
    return cells;
  }

  /** Returns the number of non-empty cells. */
  int filled() {
    int filled = 0;
    for (int column = 0; column < size; column++) {
      filled += isEmpty(column) ? 0 : 1;
    }
    return filled;
  }
}
