package dev.starling.data.table.survey;

import dev.starling.data.DataException;
import dev.starling.data.Parallel;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.format.ColumnNames;
import dev.starling.data.table.format.RowErrors;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableOptions;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Per-column statistics from a first pass over a table. */
public final class TableSurvey {
  /** A stratified split needs 24 bytes per sample, before the features are allocated. */
  private static final int STRATIFYING_VALUES = 6;

  /**
   * A column with more distinct values is categorical only if they repeat, and its rare ones are
   * pooled.
   */
  public static final int FEW_CATEGORIES = 100;

  /** Maximum number of distinct values that are counted; values first seen later are pooled. */
  public static final int MAX_COUNTED = 200_000;

  /** Maximum number of distinct labels in a file. */
  public static final int CLASSES_MAX = 10_000;

  /** An integer target with more distinct values means regression. */
  public static final int GUESSED_CLASSES_MAX = 100;

  private static final Pattern NAMELESS = Pattern.compile("|unnamed: \\d+|\\.\\.\\.1");

  /** Without a header, fewer consecutively numbered rows may be a coincidence. */
  private static final int LEAST_COUNTED_ROWS = 10;

  private final String file;
  private final long expectedRows;
  private final CountingLimit limit;
  private final TableFormat format;
  private final TableOptions options;
  private final int target;
  private final List<ColumnSurvey> columns = new ArrayList<>();

  /** The columns to which blocks are added. */
  private int[] surveyed;

  private int shortestRow = Integer.MAX_VALUE;
  private long shortestLine;

  /** Reported only at the end, because the row may turn out to be a total. */
  private DataException firstLongRow;

  /**
   * @param expectedRows approximate; 0 if unknown
   * @param target the target column, whose distinct values are kept up to the maximum number of
   *     classes; −1 if only the types are wanted, so that identifiers need not be held
   */
  public TableSurvey(
      String file, long expectedRows, TableFormat format, TableOptions options, int target) {
    this.file = file;
    this.expectedRows = expectedRows;
    limit = new CountingLimit(file, i -> column(i).maxCounted());
    this.format = format;
    this.options = options;
    this.target = target;
    surveyed = IntStream.range(0, format.columns()).toArray();
    List<Integer> without = format.columnsOf(options.without(), file);
    List<Integer> categorical = format.columnsOf(options.categorical(), file);
    List<Integer> kept = format.columnsOf(options.keep(), file);
    for (int column = 0; column < format.columns(); column++) {
      int maxDistinct =
          column == target
              ? CLASSES_MAX
              : categorical.contains(column) || format.categorical().contains(column)
                  ? MAX_COUNTED
                  : FEW_CATEGORIES;
      boolean isDropped =
          without.contains(column) || (format.indices().contains(column) && !kept.contains(column));
      int maxCounted = target < 0 || column == target || isDropped ? maxDistinct : MAX_COUNTED;
      columns.add(
          new ColumnSurvey(
              maxDistinct, maxCounted, !format.hasOwnMissingMark(), options.reading()));
    }
  }

  public void add(ColumnBlock block) {
    add(block, new byte[block.rows()]);
  }

  /** Adds the next block. Threads divide the columns, so each column sees its rows in order. */
  public void add(ColumnBlock block, byte[] isTraining) {
    requireHeap();
    Parallel.forEach(
        surveyed.length,
        i -> column(surveyed[i]).add(block.column(surveyed[i]), block.lines(), isTraining));
    for (ColumnBlock.Irregular row : block.irregular()) {
      if (row.cells() < shortestRow) {
        shortestRow = row.cells();
        shortestLine = row.line();
      }
      if (firstLongRow == null && row.cells() > columns.size()) {
        firstLongRow =
            RowErrors.misfit(file, row.line(), row.cells(), columns.size(), row.endsQuoted());
      }
    }
  }

  /**
   * Adds some rows of a block to the moments of all columns. Only a sharded table needs that, since
   * it has no pass over its training rows after the types are known.
   */
  public void addMoments(ColumnBlock block, int[] trainingRows) {
    Parallel.forEach(columns.size(), i -> column(i).addMoments(block.column(i), trainingRows));
  }

  /**
   * Empties the columns whose many values proved to be categories too late to be counted. Counting
   * every number in advance would slow all other tables.
   *
   * @return whether there are any; all blocks must then be added again, which affects only these
   *     columns
   */
  public boolean restartUndercounted() {
    surveyed = ColumnBlock.indices(columns.size(), i -> column(i).isUndercounted());
    for (int i : surveyed) {
      columns.set(i, column(i).restarted());
    }
    return surveyed.length > 0;
  }

  private void requireHeap() {
    long rows = columns.stream().mapToLong(ColumnSurvey::rows).max().orElse(0);
    // After a restart only some columns grow, so the rows predict nothing.
    long predicting = surveyed.length == columns.size() ? expectedRows : 0;
    limit.require(
        columns.stream().map(ColumnSurvey::texts).toList(),
        rows,
        predicting,
        this::featuresWithManyValues);
  }

  private List<String> featuresWithManyValues() {
    return IntStream.range(0, columns.size())
        .filter(i -> target >= 0 && i != target && column(i).texts().size() > FEW_CATEGORIES + 1)
        .boxed()
        .sorted(Comparator.comparingLong(i -> -column(i).texts().bytes(0)))
        .map(format::nameOf)
        .toList();
  }

  /**
   * Returns a lower bound on the memory for the rows so far, in float32 values.
   *
   * @param stratifiesClasses whether a target with few values means a stratified split
   */
  public long minValues(long rows, boolean stratifiesClasses) {
    List<Integer> without = format.columnsOf(options.without(), file);
    long samples = rows - column(target).missingUnlessCategorical();
    int features = 0;
    for (int column = 0; column < columns.size(); column++) {
      ColumnSurvey cells = column(column);
      if (column != target && !without.contains(column)) {
        features += cells.isEmpty() || isRowIndex(column) ? 0 : 1;
        samples -=
            options.missing() == TableOptions.Missing.DROP ? cells.missingUnlessCategorical() : 0;
      }
    }
    boolean isStratified =
        stratifiesClasses && column(target).texts().size() <= GUESSED_CLASSES_MAX;
    return Math.max(0, samples) * Math.max(features + 1, isStratified ? STRATIFYING_VALUES : 0);
  }

  /**
   * Ends the survey, and returns it.
   *
   * @throws DataException if a row is too long, or omits a column that has values in other rows
   */
  public TableSurvey requireWholeRows() {
    if (firstLongRow != null) {
      throw firstLongRow;
    }
    for (int column = shortestRow; column < columns.size(); column++) {
      if (!columns.get(column).isEmpty()) {
        throw RowErrors.misfit(file, shortestLine, shortestRow, columns.size(), true);
      }
    }
    return this;
  }

  public boolean isRowIndex(int column) {
    ColumnSurvey cells = column(column);
    String name = format.hasHeader() ? format.names().get(column).toLowerCase(Locale.ROOT) : "";
    boolean isNameless = format.hasHeader() && NAMELESS.matcher(name).matches();
    boolean isLong = format.hasHeader() || cells.rows() >= LEAST_COUNTED_ROWS;
    return format.indices().contains(column)
        || (isLong && cells.isRowIndex() && ColumnNames.isOfRowIndex(name))
        || (column == 0 && isNameless && (cells.holdsWholeNumbers() || cells.isIdentifier()));
  }

  public ColumnSurvey column(int column) {
    return columns.get(column);
  }

  public void write(DataOutput out) throws IOException {
    for (ColumnSurvey column : columns) {
      column.write(out);
    }
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  public void merge(ByteBuffer in) {
    for (ColumnSurvey column : columns) {
      column.merge(in);
    }
    requireHeap();
  }
}
