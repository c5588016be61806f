package dev.starling.data.table.format;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import dev.starling.data.text.NormalCell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The whitespace-trimmed cells of one row. A column that the row lacks is empty. The buffers are
 * reused, so the content is valid only until the next row is read. Used by one thread.
 */
final class Row extends AbstractBaseCsvCallbackHandler<Row> {

  private char[] text = new char[1 << 10];
  private int[] ends = new int[1 << 5];
  private boolean[] quoted = new boolean[ends.length];

  private int size;
  private long line;
  private final long linesBefore;

  /**
   * @param linesBefore the lines of the file before the text that is parsed
   */
  public Row(long linesBefore) {
    this.linesBefore = linesBefore;
  }

  @Override
  protected void handleBegin(long startingLineNumber) {
    size = 0;
    line = linesBefore + startingLineNumber;
  }

  @Override
  protected void handleField(int column, char[] buffer, int first, int count, boolean isQuoted) {
    if (!NormalCell.isNormal(buffer, first, first + count)) {
      String normal = NormalCell.of(new String(buffer, first, count));
      take(normal.toCharArray(), 0, normal.length(), isQuoted);
    } else {
      take(buffer, first, count, isQuoted);
    }
  }

  private void take(char[] buffer, int offset, int length, boolean isQuoted) {
    int from = size == 0 ? 0 : ends[size - 1];
    if (from + length > text.length) {
      text = Arrays.copyOf(text, Math.max(2 * text.length, from + length));
    }
    if (size == ends.length) {
      ends = Arrays.copyOf(ends, 2 * size);
      quoted = Arrays.copyOf(quoted, 2 * size);
    }
    ends[size] = from + length;
    quoted[size++] = isQuoted;
    System.arraycopy(buffer, offset, text, from, length);
  }

  private boolean has(int column) {
    return column >= 0 && column < size();
  }

  @Override
  protected Row buildRecord() {
    return this;
  }

  /** Replaces the content with cells that another parser has read, and returns this row. */
  public Row set(long line, List<String> cells) {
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

  /** Returns the buffer that has each cell from its {@link #start} to its {@link #end}. */
  char[] chars() {
    return text;
  }

  int start(int column) {
    return column > 0 && column < size ? ends[column - 1] : 0;
  }

  int end(int column) {
    return has(column) ? ends[column] : 0;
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

  public List<String> cells() {
    List<String> cells = new ArrayList<>(size());
    for (int column = 0; column < size(); column++) {
      cells.add(cell(column));
    }
    return cells;
  }

  /** Returns whether a cell at or after {@code column} is not empty. */
  boolean hasCellsFrom(int column) {
    return column < size() && start(column) < end(size - 1);
  }
}
