package dev.starling.data.table.format;

import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.text.NumberText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Infers whether a table's first row is a header. It is if it has text above numeric columns, or
 * values that never recur in columns whose other values repeat, or consecutive column numbers,
 * which some programs write for unnamed columns.
 */
final class HeaderGuess {
  /** With fewer columns, consecutive numbers may be a coincidence. */
  private static final int LEAST_COUNTED_COLUMNS = 3;

  private final List<List<String>> rows;
  private final int columns;
  private final NumberText numbers;
  private int namesAboveNumbers;
  private int namesAboveCategories;
  private int cellsLikeOthers;
  private final ReadingVersion reading;

  /**
   * @param rows the candidate header followed by the other rows, each with {@code columns} cells
   */
  HeaderGuess(List<List<String>> rows, int columns, NumberText numbers, ReadingVersion reading) {
    this.reading = reading;
    this.rows = rows;
    this.columns = columns;
    this.numbers = numbers;
    for (int column = 0; column < columns && rows.size() > 1; column++) {
      inspect(column);
    }
  }

  boolean isHeader() {
    if (rows.size() == 1) {
      return rows.get(0).stream().allMatch(this::isText);
    }
    return countsColumns()
        || hasMostlyNames()
        || (namesAboveNumbers > 0
            ? namesAboveNumbers >= cellsLikeOthers
            : namesAboveCategories > 0 && cellsLikeOthers == 0);
  }

  /** Returns whether the evidence is ambiguous. */
  boolean isDoubtful() {
    return countsColumns()
        || (cellsLikeOthers > 0 && (namesAboveNumbers > 0 || hasMostlyNames()))
        || (rows.size() > 1 && namesAboveNumbers + namesAboveCategories + cellsLikeOthers == 0);
  }

  /** Returns whether the first row has distinct texts, of which less than a third recur below. */
  private boolean hasMostlyNames() {
    List<String> cells = rows.get(0);
    return reading.has(ReadingRule.NAMES_AMONG_VALUES)
        && namesAboveNumbers + namesAboveCategories > 2 * cellsLikeOthers
        && cells.stream().allMatch(cell -> cell.isEmpty() || isText(cell))
        && Set.copyOf(cells).size() == cells.size();
  }

  private void inspect(int column) {
    String first = rows.get(0).get(column);
    Set<String> distinct = new HashSet<>();
    int filled = 0;
    int numeric = 0;
    for (List<String> row : rows.subList(1, rows.size())) {
      String cell = row.get(column);
      if (!NumberText.isMissingNumber(cell)) {
        filled++;
        numeric += isText(cell) ? 0 : 1;
        distinct.add(cell);
      }
    }
    if (filled == 0 || NumberText.isMissingNumber(first)) {
      return;
    }
    boolean holdsNumbers = 2 * numeric > filled;
    if (holdsNumbers) {
      namesAboveNumbers += isText(first) ? 1 : 0;
      cellsLikeOthers += isText(first) ? 0 : 1;
    } else if (distinct.contains(first)) {
      cellsLikeOthers++;
    } else if (2 * distinct.size() <= filled) {
      namesAboveCategories++;
    }
  }

  /** Returns whether the first row is 0, 1, 2 … or 1, 2, 3 … */
  private boolean countsColumns() {
    if (columns < LEAST_COUNTED_COLUMNS) {
      return false;
    }
    List<String> cells = rows.get(0);
    int first = cells.get(0).equals("0") ? 0 : 1;
    for (int column = 0; column < columns; column++) {
      if (!cells.get(column).equals(Integer.toString(first + column))) {
        return false;
      }
    }
    return true;
  }

  private boolean isText(String cell) {

    return !NumberText.isMissingNumber(cell)
        && Double.isNaN(numbers.of(cell))
        && Double.isNaN(NumberText.parseBoolean(cell));
  }
}
