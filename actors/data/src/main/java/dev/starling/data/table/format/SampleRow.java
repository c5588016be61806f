package dev.starling.data.table.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A copy of a row, kept for inferring the table's format.
 *
 * @param quoted whether each cell was quoted
 */
record SampleRow(long line, List<String> cells, List<Boolean> quoted) {

  static SampleRow of(Row row) {
    List<Boolean> quoted = new ArrayList<>(Collections.nCopies(row.size(), false));
    for (int column = 0; column < row.size(); column++) {
      quoted.set(column, row.isQuoted(column));
    }
    return new SampleRow(row.line(), row.cells(), quoted);
  }

  public int size() {
    return cells.size();
  }

  public long filled() {
    return cells.stream().filter(cell -> !cell.isEmpty()).count();
  }

  /** Returns the zero-based index of the last non-empty cell, or −1 if there is none. */
  public int lastFilled() {
    int last = size() - 1;
    while (last >= 0 && cells.get(last).isEmpty()) {
      last--;
    }
    return last;
  }

  /**
   * Returns whether the cell was quoted, so that delimiters within it are no evidence of the
   * format.
   */
  boolean isQuoted(int column) {
    return quoted.get(column);
  }
}
