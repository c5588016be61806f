package dev.starling.data.table;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import dev.starling.data.text.NumberText;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The whitespace-trimmed cells of one row. A column that the row lacks is empty. The buffers are
 * reused, so the content is valid only until the next row is read. Used by one thread.
 */
public class Row extends AbstractBaseCsvCallbackHandler<Row> {
  private static final char FIRST_ACCENT = '\u0300';
  private static final char LAST_ACCENT = '\u036F';

  /** Nine digits fit an int. */
  private static final int MAX_DIGITS = 9;

  static final double[] POWERS_OF_TEN = {1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8};

  private char[] text = new char[1 << 10];
  private int[] ends = new int[1 << 5];
  private boolean[] quoted = new boolean[ends.length];
  private double[] numbers = new double[ends.length];
  private byte[] decimals = new byte[0];
  private int size;
  private long line;

  @Override
  protected void handleBegin(long startingLineNumber) {
    size = 0;
    line = startingLineNumber;
  }

  @Override
  protected void handleField(int column, char[] buffer, int first, int count, boolean isQuoted) {
    if (hasCombiningAccent(buffer, first, count)) {
      String composed = Normalizer.normalize(new String(buffer, first, count), Normalizer.Form.NFC);
      take(composed.toCharArray(), 0, composed.length(), isQuoted);
    } else {
      take(buffer, first, count, isQuoted);
    }
  }

  /**
   * Detects combining accents. Some programs write é as two characters, and both forms must be the
   * same category.
   */
  private static boolean hasCombiningAccent(char[] buffer, int first, int count) {
    for (int i = first; i < first + count; i++) {
      if (buffer[i] >= FIRST_ACCENT && buffer[i] <= LAST_ACCENT) {
        return true;
      }
    }
    return false;
  }

  private void take(char[] buffer, int first, int count, boolean isQuoted) {
    int offset = first;
    int length = count;
    while (length > 0 && isBlank(buffer[offset])) {
      offset++;
      length--;
    }
    while (length > 0 && isBlank(buffer[offset + length - 1])) {
      length--;
    }

    int from = size == 0 ? 0 : ends[size - 1];
    if (from + length > text.length) {
      text = Arrays.copyOf(text, Math.max(2 * text.length, from + length));
    }
    if (size == ends.length) {
      ends = Arrays.copyOf(ends, 2 * size);
      quoted = Arrays.copyOf(quoted, 2 * size);
      numbers = Arrays.copyOf(numbers, 2 * size);
    }
    ends[size] = from + length;
    quoted[size] = isQuoted;
    numbers[size++] = Double.NaN;
    System.arraycopy(buffer, offset, text, from, length);
  }

  /** Parses every cell for {@link #number}, and returns this row. */
  Row parseNumbers(NumberText parser) {
    decimals = decimals.length < size ? new byte[ends.length] : decimals;
    for (int column = 0, from = 0; column < size; from = ends[column++]) {
      if (!parseShortDecimal(column, from, ends[column], parser.hasDecimalComma())) {
        decimals[column] = -1;
        numbers[column] = parser.of(text, from, ends[column]);
      }
    }
    return this;
  }

  /** Parses a cell such as -1.50, if its value and its length give back its text. */
  private boolean parseShortDecimal(int column, int from, int to, boolean hasDecimalComma) {
    int minus = from < to && text[from] == '-' ? 1 : 0;
    if (from == to || to - from - minus > MAX_DIGITS) {
      return false;
    }
    int digits = 0;
    int scale = 0;
    for (int i = from + minus; i < to; i++) {
      if (text[i] >= '0' && text[i] <= '9') {
        digits = 10 * digits + (text[i] - '0');
      } else if (text[i] == '.' && scale == 0 && i < to - 1 && !hasDecimalComma) {
        scale = to - 1 - i;
      } else {
        return false;
      }
    }
    // Both operands are exact, so the quotient is the correctly rounded value (Clinger, 1990).
    numbers[column] = digits * (1 - 2 * minus) / POWERS_OF_TEN[scale];
    decimals[column] = (byte) scale;
    return digits >= minus;
  }

  /** Returns the digits after the point of a short decimal, and −1 for any other parsed cell. */
  int decimals(int column) {
    return decimals[column];
  }

  /** Returns the cell's value; NaN if it is not a number, or before {@link #parseNumbers}. */
  double number(int column) {
    return has(column) ? numbers[column] : Double.NaN;
  }

  final boolean has(int column) {
    return column >= 0 && column < size();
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
      isSame =
          Character.toLowerCase(chars(column)[from + i]) == Character.toLowerCase(other.charAt(i));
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

  /** Returns a buffer with the cell from {@link #start} to {@link #end}, until the next call. */
  char[] chars(int column) {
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
    return new String(chars(column), start(column), end(column) - start(column));
  }

  List<String> cells() {
    List<String> cells = new ArrayList<>(size());
    for (int column = 0; column < size(); column++) {
      cells.add(cell(column));
    }
    return cells;
  }

  /** Returns whether a cell at or after {@code column} is not empty. */
  boolean hasCellsFrom(int column) {
    return column < size() && IntStream.range(column, size()).anyMatch(each -> !isEmpty(each));
  }

  /** Returns the number of non-empty cells. */
  int filled() {
    int filled = 0;
    for (int column = 0; column < size(); column++) {
      filled += isEmpty(column) ? 0 : 1;
    }
    return filled;
  }
}
