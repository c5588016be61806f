package dev.starling.ops.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Rows of text for a terminal, each column as wide as its widest cell. Used by one thread. */
public final class AlignedTable {
  private static final String GAP = "  ";

  private final Set<Integer> left;
  private final List<List<String>> rows = new ArrayList<>();

  /**
   * @param left columns of words, from 0; all others are numbers, and end below each other
   */
  public AlignedTable(Set<Integer> left) {
    this.left = Set.copyOf(left);
  }

  /** One more row, with as many cells as the others; what steers a terminal is taken out of it. */
  public void add(List<String> cells) {
    rows.add(cells.stream().map(cell -> cell.replaceAll("\\p{Cntrl}", "?")).toList());
  }

  /** Lines, each with its end. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        String blanks = " ".repeat(width(column) - row.get(column).length());
        line.append(column == 0 ? "" : GAP);
        line.append(left.contains(column) ? row.get(column) + blanks : blanks + row.get(column));
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }

  private int width(int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }
}
