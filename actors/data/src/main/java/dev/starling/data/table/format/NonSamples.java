package dev.starling.data.table.format;

import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Recognizes the rows below a header that are not samples: repetitions of the header, as in files
 * joined with cat, and rows of units.
 *
 * @param header the header's cells; empty if repetitions cannot be told from samples
 * @param units the cells of each row of units or descriptions directly below the header
 */
record NonSamples(List<String> header, List<List<String>> units) {
  static final NonSamples NONE = new NonSamples(List.of(), List.of());

  /** Survey tools write up to two rows of descriptions. */
  private static final int MAX_UNIT_ROWS = 2;

  /** Fewer samples do not show which columns are numeric. */
  private static final int MIN_SAMPLES = 3;

  /**
   * @param rows the header and the first rows below it
   * @param notes receives a note for each row of units
   */
  static NonSamples below(List<List<String>> rows, NumberText numbers, List<String> notes) {
    List<String> header = rows.get(0);
    List<List<String>> units = new ArrayList<>();
    for (int row = 1; row <= MAX_UNIT_ROWS && row < rows.size(); row++) {
      List<String> cells = rows.get(row);
      List<List<String>> others =
          rows.stream()
              .skip(row + 1L)
              .filter(other -> !other.equals(header) && !other.equals(cells))
              .toList();
      if (others.size() < MIN_SAMPLES
          || cells.equals(header)
          || !areUnits(cells, others, numbers)) {
        break;
      }
      units.add(cells);
      notes.add(
          "a row below the header has no number in any numeric column and was dropped as units: '%s'"
              .formatted(TextCell.cut(String.join(" ", cells).strip(), 40)));
    }
    boolean hasText = header.stream().anyMatch(cell -> isText(cell, numbers));
    return new NonSamples(hasText ? header : List.of(), units);
  }

  /**
   * Returns whether a row has text but no number above numeric columns, and no value that recurs in
   * the other columns.
   */
  private static boolean areUnits(
      List<String> cells, List<List<String>> others, NumberText numbers) {
    boolean hasUnit = false;
    for (int column = 0; column < cells.size(); column++) {
      String cell = cells.get(column);
      if (isMissing(cell)) {
        continue;
      }
      if (!isText(cell, numbers)) {
        return false;
      }
      int numeric = 0;
      int text = 0;
      for (List<String> other : others) {
        String below = column < other.size() ? other.get(column) : "";
        if (below.equals(cell)) {
          return false;
        }
        text += isText(below, numbers) ? 1 : 0;
        numeric += Double.isNaN(numbers.of(below)) ? 0 : 1;
      }
      hasUnit |= numeric > text;
    }
    return hasUnit;
  }

  private static boolean isMissing(String cell) {

    return NumberText.isMissingNumber(cell) || NumberText.isWordForMissing(cell);
  }

  private static boolean isText(String cell, NumberText numbers) {
    return !isMissing(cell)
        && Double.isNaN(numbers.of(cell))
        && Double.isNaN(NumberText.parseBoolean(cell));
  }

  boolean isUnits(Row row) {
    for (List<String> cells : units) {
      if (row.size() == cells.size() && row.is(0, cells.get(0)) && row.cells().equals(cells)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether {@code row} repeats the header, apart from case and a byte order mark.
   *
   * @throws dev.starling.data.DataException if the row is the header in another order
   */
  boolean isHeader(String file, Row row) {
    // Most rows are ruled out by one cell, without allocation.
    if (row.size() < 2 || row.size() > header.size() || !hasName(row, 1)) {
      return false;
    }
    List<String> cells = comparable(row.cells());
    List<String> names = comparable(header);
    if (cells.equals(names)) {
      return true;
    }
    if (cells.stream().sorted().toList().equals(names.stream().sorted().toList())) {
      throw RowErrors.of(
          file,
          row.line(),
          "repeats the header with the columns in another order; give all parts one order",
          "");
    }
    return false;
  }

  private boolean hasName(Row row, int column) {
    for (String name : header) {
      if (row.is(column, name)) {
        return true;
      }
    }
    return false;
  }

  private static List<String> comparable(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.replace("\uFEFF", "").replace("\"", "").toLowerCase(Locale.ROOT))
        .filter(cell -> !cell.isEmpty())
        .toList();
  }
}
