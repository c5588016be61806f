package dev.starling.data.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A row that is kept, to see how a table is written.
 *
 * @param quoted which cells stood in quotes
 */
public record SampleRow(List<String> cells, List<Boolean> quoted) {

  static SampleRow of(Row row) {
    List<Boolean> quoted = new ArrayList<>(Collections.nCopies(row.size(), false));
    for (int column = 0; column < row.size(); column++) {
      quoted.set(column, row.isQuoted(column));
    }
    return new SampleRow(row.cells(), quoted);
  }

  public int size() {
    return cells.size();
  }

  public long filled() {
    return cells.stream().filter(cell -> !cell.isEmpty()).count();
  }

  /** The last cell that holds something, from 0; −1 for none. */
  public int lastFilled() {
    int last = size() - 1;
    while (last >= 0 && cells.get(last).isEmpty()) {
      last--;
    }
    return last;
  }

  /** Cells of which nobody asks how they are parted: those in quotes. */
  boolean isQuoted(int column) {
    return quoted.get(column);
  }
}
