package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Per-column statistics from a first pass over a table. */
final class TableSurvey {
  private final TextFile file;
  private final TableFormat format;
  private final List<ColumnSurvey> columns = new ArrayList<>();
  private int shortestRow = Integer.MAX_VALUE;
  private long shortestLine;

  private TableSurvey(TextFile file, TableFormat format) {
    this.file = file;
    this.format = format;
  }

  /**
   * @param target the target column, whose distinct values are kept up to the maximum number of
   *     classes
   * @throws DataException if a row's number of columns differs from the others'
   */
  static TableSurvey of(TextFile file, TableFormat format, int target, TableOptions options) {
    TableSurvey survey = new TableSurvey(file, format);
    NumberText numbers = options.numbers(format);
    List<Integer> categorical =
        options.categorical().stream().map(name -> format.columnOf(name, file.name())).toList();
    for (int column = 0; column < format.columns(); column++) {
      int maxDistinct =
          column == target
              ? LabelGuess.CLASSES_MAX
              : categorical.contains(column) || format.categorical().contains(column)
                  ? FrequentCategories.MAX_COUNTED
                  : TableColumns.MAX_CATEGORIES;
      survey.columns.add(new ColumnSurvey(numbers, maxDistinct, options.reading()));
    }
    forEachRow(file, format, survey::add);
    survey.requireWholeRows();
    return survey;
  }

  /** Passes every data row to {@code action}, skipping all that are not samples. */
  static void forEachRow(TextFile file, TableFormat format, Consumer<Row> action) {
    forEachRow(file, format, action, skipped -> {});
  }

  /** Also passes the {@link NonSamples} below the header to {@code skipped}. */
  static void forEachRow(
      TextFile file, TableFormat format, Consumer<Row> action, Consumer<Row> skipped) {
    int[] toSkip = {format.skippedRows() + (format.hasHeader() ? 1 : 0)};
    try (Reader text = file.open()) {
      format
          .syntax()
          .forEachRow(
              file.name(),
              text,
              row -> {
                if (toSkip[0] > 0) {
                  toSkip[0]--;
                } else if (format.nonSamples().contains(file.name(), row)) {
                  skipped.accept(row);
                } else {
                  action.accept(row);
                }
                return true;
              });
    } catch (IOException error) {
      throw file.unreadable(error);
    }
  }

  /** Checks the memory for distinct values while the first rows add most of them. */
  private void requireRoom() {
    long rows = columns.get(0).rows();
    if (rows > 0 && rows <= TableColumns.MAX_CATEGORIES) {
      long values = columns.stream().mapToLong(column -> column.texts().size()).sum();
      TableLimits.requireDistinctValues(
          file.name(), columns.size(), values, values * TableColumns.MAX_CATEGORIES / rows);
    }
  }

  private void add(Row row) {
    requireRoom();
    if (row.size() < shortestRow) {
      shortestRow = row.size();
      shortestLine = row.line();
    }
    for (int column = 0; column < columns.size(); column++) {
      boolean isThere = column < row.size();
      columns
          .get(column)
          .add(
              row.chars(),
              isThere ? row.start(column) : 0,
              isThere ? row.end(column) : 0,
              row.line());
    }
    for (int column = columns.size(); column < row.size(); column++) {
      if (!row.isEmpty(column)) {
        throw misfit(row.line(), row.size(), row.isQuoted(row.size() - 1));
      }
    }
  }

  /** Checks that short rows omit only columns that are empty in all rows. */
  private void requireWholeRows() {
    for (int column = shortestRow; column < columns.size(); column++) {
      if (!columns.get(column).isEmpty()) {
        throw misfit(shortestLine, shortestRow, true);
      }
    }
  }

  private DataException misfit(long line, int cells, boolean mayLackQuote) {
    return ShareableText.attach(
        new DataException(
            "%s: row %d has %d columns where most have %d%s"
                .formatted(
                    file.name(),
                    line,
                    cells,
                    format.columns(),
                    mayLackQuote ? "; is a quote or a separator missing there?" : "")),
        "row %d has %d columns, and most rows have %d; check its quotes and separators",
        line,
        cells,
        format.columns());
  }

  TextFile file() {
    return file;
  }

  TableFormat format() {
    return format;
  }

  ColumnSurvey column(int column) {
    return columns.get(column);
  }

  int columns() {
    return columns.size();
  }
}
