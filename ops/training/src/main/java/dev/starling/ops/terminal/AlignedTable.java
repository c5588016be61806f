package dev.starling.ops.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A terminal table in which each column is as wide as its widest cell. Not thread-safe. */
public final class AlignedTable {
  private static final String GAP = "  ";

  private final Set<Integer> leftAligned;
  private final List<List<String>> rows = new ArrayList<>();

  /**
   * @param leftAligned indices of the left-aligned text columns, from 0; all others are
   *     right-aligned
   */
  public AlignedTable(Set<Integer> leftAligned) {
    this.leftAligned = Set.copyOf(leftAligned);
  }

  /** Adds a row, which must have as many cells as the others. Control characters become "?". */
  public void add(List<String> cells) {
    rows.add(cells.stream().map(cell -> cell.replaceAll("\\p{Cntrl}", "?")).toList());
  }

  /** Returns the table as newline-terminated lines. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        String blanks = " ".repeat(width(column) - row.get(column).length());
        line.append(column == 0 ? "" : GAP);
        line.append(
            leftAligned.contains(column) ? row.get(column) + blanks : blanks + row.get(column));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  private int width(int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }
}
