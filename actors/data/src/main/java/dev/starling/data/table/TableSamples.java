package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.Parallel;
import dev.starling.data.RowLayout;
import dev.starling.data.Target;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.Cells;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.encoding.FrequentCategories;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.TableColumns;
import dev.starling.data.table.encoding.UnknownCategories;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableLimits;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSummary;
import dev.starling.data.table.survey.CountingLimit;
import dev.starling.data.table.survey.TableSurvey;
import java.nio.DoubleBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The samples of a table. Rows without a target are skipped, and optionally rows with any missing
 * value.
 *
 * @param dropped the rows of the table that are not samples
 */
record TableSamples(
    Table table,
    List<ColumnEncoder> encoders,
    int targetColumn,
    Labels labels,
    DataSchema schema,
    BitSet dropped,
    int size)
    implements SampleFile {
  TableSamples {
    TableLimits.requireSamples(table.name(), size, RowLayout.compact(schema).values());
  }

  /** Finds the samples, in one pass. */
  static TableSamples of(
      Table table, List<ColumnEncoder> encoders, int target, Labels labels, DataSchema schema) {
    TableOptions.Missing policy = table.options().missing();
    List<ColumnEncoder> needed = policy == TableOptions.Missing.FILL ? List.of() : encoders;
    BitSet dropped = new BitSet();
    int[] rows = {0};
    table.forEachBlock(block -> {
      double[] targets = labels.of(block.column(target), block.lines(), false);
      ColumnEncoder[] missing = ColumnEncoder.firstMissing(needed, block);
      for (int row = 0; row < targets.length; row++) {
        boolean hasTarget = !Double.isNaN(targets[row]);
        if (hasTarget && missing[row] != null && policy == TableOptions.Missing.REFUSE) {
          throw missingValue(table.name(), block.lines()[row], missing[row].name());
        }
        dropped.set(rows[0], !hasTarget || missing[row] != null);
        rows[0] = Math.incrementExact(rows[0]);
      }
    });
    int size = rows[0] - dropped.cardinality();
    return new TableSamples(table, encoders, target, labels, schema, dropped, size);
  }

  /** Returns the samples of a table under an existing {@code schema}. */
  static TableSamples like(
      Table table, List<ColumnEncoder> encoders, int target, DataSchema schema) {
    Labels labels =
        Labels.known(
            table.name(), table.format().describe(target), schema.target(), table.numbers());
    return of(table, encoders, target, labels, schema);
  }

  /** Returns the unfitted schema, without scales or imputation values. */
  static DataSchema unscaled(TableFormat format, List<ColumnEncoder> encoders, Target target) {
    return new DataSchema(
        encoders.stream().map(ColumnEncoder::unfitted).toList(),
        target,
        format.unitsOf(
            Stream.concat(encoders.stream().map(ColumnEncoder::name), Stream.of(target.name()))));
  }

  @Override
  public String name() {
    return table.name();
  }

  @Override
  public void forEachBlock(IntPredicate isWanted, Consumer<SampleBlock> sink) {
    forEachOfSamples(
        isWanted,
        block -> sink.accept(ColumnEncoder.encode(name(), encoders, block, targetsOf(block))));
  }

  @Override
  public double[] targets() {
    DoubleBuffer targets = DoubleBuffer.allocate(size);
    forEachOfSamples(any -> true, block -> targets.put(targetsOf(block)));
    return targets.array();
  }

  @Override
  public boolean hasColumn(String column) {
    return OptionColumns.has(table.format(), column);
  }

  @Override
  public List<String> cells(String column) {
    int index = indexOf(column);
    List<String> cells = new ArrayList<>(size);
    Map<String, String> distinct = new HashMap<>();
    forEachOfSamples(
        any -> true,
        block -> {
          Column texts = block.column(index);
          for (char entry : texts.codes()) {
            cells.add(distinct.computeIfAbsent(texts.text(entry), cell -> cell));
          }
        });
    return cells;
  }

  int indexOf(String column) {
    return OptionColumns.ofSplit(name(), table.format(), targetColumn, column);
  }

  long[] codes(int column) {
    return table.codes(column, dropped, size);
  }

  /** Returns each sample's value of a column of times, in seconds; −∞ if it is missing. */
  double[] times(ColumnEncoder column) {
    DoubleBuffer times = DoubleBuffer.allocate(size);
    forEachBlock(
        any -> true,
        block -> {
          SampleBlock.Values values = block.column(encoders.indexOf(column));
          for (int row = 0; row < block.rows(); row++) {
            times.put(Double.isNaN(values.get(row)) ? Double.NEGATIVE_INFINITY : values.get(row));
          }
        });
    return times.array();
  }

  @Override
  public Optional<Cells> codedCells() {
    return Optional.of(this::forEachCell);
  }

  private void forEachCell(IntPredicate isWanted, Cells.Sink sink) {
    int[] first = {0};
    forEachOfSamples(
        isWanted,
        block -> {
          addCells(block.column(targetColumn), first[0], Cells.TARGET, sink);
          for (int i = 0; i < encoders.size(); i++) {
            addCells(block.column(encoders.get(i).column()), first[0], i, sink);
          }
          first[0] += block.rows();
        });
  }

  private static void addCells(Column cells, int firstRow, int column, Cells.Sink sink) {
    long[] codes = new long[cells.entries()];
    Arrays.setAll(codes, cells::code);
    sink.add(firstRow, column, cells.codes(), codes);
  }

  @Override
  public SampleFile withCategoriesOf(IntPredicate isTraining, List<String> notes) {
    return withCategories(
        columns ->
            forEachOfSamples(
                isTraining,
                block ->
                    Parallel.forEach(
                        encoders.size(),
                        i -> {
                          if (columns.containsKey(i)) {
                            Column cells = block.column(encoders.get(i).column());
                            columns
                                .get(i)
                                .addCategories(
                                    cells, entry -> encoders.get(i).isMissing(cells, entry));
                          }
                        })),
        notes);
  }

  /**
   * @param counting adds the training rows to the summary of each categorical column, by its index
   *     among the encoders
   */
  TableSamples withCategories(Consumer<Map<Integer, ColumnSummary>> counting, List<String> notes) {
    Map<Integer, ColumnSummary> counts = new HashMap<>();
    for (int i : ColumnBlock.indices(encoders.size(), i -> encoders.get(i).categories() != null)) {
      counts.put(i, FrequentCategories.beforeTrainingRows(encoders.get(i)));
    }
    if (counts.isEmpty()) {
      return this;
    }
    counting.accept(counts);
    List<ColumnEncoder> fitted = new ArrayList<>(encoders);
    counts.forEach((i, training) ->
        fitted.set(
            i, FrequentCategories.ofTrainingRows(encoders.get(i), training, table.options())));
    TableColumns.recountCategories(table.format(), table.options(), encoders, fitted, notes);
    DataSchema own = unscaled(table.format(), fitted, schema.target());
    long merged = 0;
    for (int i : counts.keySet()) {
      merged +=
          encoders.get(i).categories().categories().stream()
              .filter(text -> fitted.get(i).categories().find(text) != fitted.get(i).indexOf(text))
              .count();
    }
    if (merged > 0) {
      notes.add(
          "categories merged with one that differs only in letter case: %,d".formatted(merged));
    }
    long fewer = schema.features() - own.features() - merged;
    if (fewer > 0) {
      notes.add(
          "categories with too few training rows for a feature of their own: %,d".formatted(fewer));
    }
    return new TableSamples(table, fitted, targetColumn, labels, own, dropped, size);
  }

  @Override
  public List<String> unknownCategories() {
    List<UnknownCategories> unknown = encoders.stream().map(UnknownCategories::new).toList();
    forEachOfSamples(any -> true, block -> unknown.forEach(column -> column.add(block)));
    return unknown.stream().flatMap(column -> column.warning().stream()).toList();
  }

  @Override
  public List<CategoryIndex> countCategories() {
    List<ColumnEncoder> columns =
        encoders.stream().filter(encoder -> encoder.categories() != null).toList();
    List<CategoryIndex> counted =
        columns.stream().map(column -> new CategoryIndex(TableSurvey.MAX_COUNTED)).toList();
    CountingLimit limit = new CountingLimit(name(), any -> TableSurvey.MAX_COUNTED);
    long[] rows = {0};
    forEachOfSamples(
        any -> true,
        block -> {
          Parallel.forEach(columns.size(), i -> columns.get(i).count(block, counted.get(i)));
          rows[0] += block.rows();
          limit.require(counted, rows[0], size, List::of);
        });
    return counted;
  }

  @Override
  public boolean hasRobustScaling() {
    return table.options().hasRobustScaling();
  }

  @Override
  public double[] weights() {
    if (table.options().sampleWeights().isEmpty()) {
      return null;
    }
    int column =
        OptionColumns.ofWeights(
            name(), table.format(), targetColumn, table.options().sampleWeights());
    DoubleBuffer weights = DoubleBuffer.allocate(size);
    forEachOfSamples(
        any -> true,
        block -> weights.put(SampleWeights.of(block.column(column), block.lines(), name())));
    return weights.array();
  }

  /** Passes on the rows that are samples, and whose index among the samples is wanted. */
  private void forEachOfSamples(IntPredicate isWanted, Consumer<ColumnBlock> action) {
    int[] row = {0};
    int[] sample = {0};
    table.forEachBlock(block ->
        action.accept(block.select(any -> !dropped.get(row[0]++) && isWanted.test(sample[0]++))));
  }

  private double[] targetsOf(ColumnBlock block) {
    return labels.of(block.column(targetColumn), block.lines(), false);
  }

  private static DataException missingValue(String file, long line, String column) {
    return new DataException(
            "%s: row %d, %s has a missing value (use --missing fill to impute it, or --missing drop to skip the row)"
                .formatted(file, line, column))
        .sharing("row %d has a missing value; use --missing fill or drop", line);
  }
}
