package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Per-column statistics from a first pass over a table. */
final class TableSurvey {
  /** A stratified split needs 40 bytes per sample, before the features are allocated. */
  private static final int STRATIFYING_VALUES = 10;

  private final String file;
  private final TableFormat format;
  private final TableOptions options;
  private final int target;
  private final List<ColumnSurvey> columns = new ArrayList<>();
  private int shortestRow = Integer.MAX_VALUE;
  private long shortestLine;

  /** Reported only at the end, because the row may turn out to be a total. */
  private DataException firstLongRow;

  /**
   * @param target the target column, whose distinct values are kept up to the maximum number of
   *     classes
   */
  TableSurvey(String file, TableFormat format, TableOptions options, int target) {
    this.file = file;
    this.format = format;
    this.options = options;
    this.target = target;
    List<Integer> without = format.columnsOf(options.without(), file);
    List<Integer> categorical = format.columnsOf(options.categorical(), file);
    for (int column = 0; column < format.columns(); column++) {
      int maxDistinct =
          column == target
              ? LabelGuess.CLASSES_MAX
              : categorical.contains(column) || format.categorical().contains(column)
                  ? FrequentCategories.MAX_COUNTED
                  : TableColumns.MAX_CATEGORIES;
      int maxCounted =
          column == target || without.contains(column)
              ? maxDistinct
              : FrequentCategories.MAX_COUNTED;
      columns.add(
          new ColumnSurvey(
              maxDistinct, maxCounted, !format.hasOwnMissingMark(), options.reading()));
    }
  }

  /** Surveys a table that is parsed already; see {@link #requireWholeRows}. */
  static TableSurvey of(Table table, int target) {
    TableSurvey survey = new TableSurvey(table.name(), table.format(), table.options(), target);
    table.forEachRow(survey::add);
    return survey.requireWholeRows();
  }

  void add(Row row) {
    requireHeap();
    if (row.size() < shortestRow) {
      shortestRow = row.size();
      shortestLine = row.line();
    }
    for (int column = 0; column < columns.size(); column++) {
      columns.get(column).add(row, column);
    }
    if (firstLongRow == null && row.hasCellsFrom(columns.size())) {
      firstLongRow = misfit(row.line(), row.size(), row.isQuoted(row.size() - 1));
    }
  }

  /** Checks the memory for distinct values while the first rows add most of them. */
  private void requireHeap() {
    long rows = columns.get(0).rows();
    if (rows > 0 && rows <= TableColumns.MAX_CATEGORIES) {
      long values = columns.stream().mapToLong(column -> column.texts().size()).sum();
      TableLimits.requireDistinctValues(
          file, columns.size(), values, values * TableColumns.MAX_CATEGORIES / rows);
    }
  }

  /**
   * Returns a lower bound on the memory for the rows so far, in float32 values.
   *
   * @param stratifiesClasses whether a target with few values means a stratified split
   */
  long minValues(long rows, boolean stratifiesClasses) {
    List<Integer> without = format.columnsOf(options.without(), file);
    long samples = rows - column(target).missingUnlessCategorical();
    int features = 0;
    for (int column = 0; column < columns.size(); column++) {
      ColumnSurvey cells = column(column);
      if (column != target && !without.contains(column)) {
        features += cells.isEmpty() || TableColumns.isRowIndex(format, column, cells) ? 0 : 1;
        samples -=
            options.missing() == TableOptions.Missing.DROP ? cells.missingUnlessCategorical() : 0;
      }
    }
    boolean isStratified =
        stratifiesClasses && column(target).texts().size() <= LabelGuess.GUESSED_CLASSES_MAX;
    return Math.max(0, samples) * Math.max(features + 1, isStratified ? STRATIFYING_VALUES : 0);
  }

  /**
   * Ends the survey, and returns it.
   *
   * @throws DataException if a row is too long, or omits a column that has values in other rows
   */
  TableSurvey requireWholeRows() {
    if (firstLongRow != null) {
      throw firstLongRow;
    }
    for (int column = shortestRow; column < columns.size(); column++) {
      if (!columns.get(column).isEmpty()) {
        throw misfit(shortestLine, shortestRow, true);
      }
    }
    return this;
  }

  private DataException misfit(long line, int cells, boolean mayLackQuote) {
    return ShareableText.attach(
        new DataException(
            "%s: row %d has %d columns where most have %d%s"
                .formatted(
                    file,
                    line,
                    cells,
                    format.columns(),
                    mayLackQuote ? "; is a quote or a separator missing there?" : "")),
        "row %d has %d columns, and most rows have %d; check its quotes and separators",
        line,
        cells,
        format.columns());
  }

  ColumnSurvey column(int column) {
    return columns.get(column);
  }

  void write(DataOutput out) throws IOException {
    for (ColumnSurvey column : columns) {
      column.write(out);
    }
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  void merge(DataInputStream in) throws IOException {
    for (ColumnSurvey column : columns) {
      column.merge(in);
    }
  }
}
