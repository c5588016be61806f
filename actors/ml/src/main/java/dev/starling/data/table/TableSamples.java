package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.Parallel;
import dev.starling.data.ShareableText;
import dev.starling.data.Target;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.TableColumns;
import dev.starling.data.table.encoding.TrainingCategories;
import dev.starling.data.table.encoding.UnknownCategories;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableLimits;
import dev.starling.data.table.format.TableOptions;
import java.nio.DoubleBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The samples of a table. Rows without a target are skipped, and optionally rows with any missing
 * value.
 */
final class TableSamples implements SampleFile {
  private final Table table;
  private final TableFormat format;
  private final TableOptions options;
  private final List<ColumnEncoder> encoders;
  private final int targetColumn;
  private final Labels labels;
  private final DataSchema schema;

  /** The rows of the table that are not samples. */
  private final BitSet dropped = new BitSet();

  private int rows;
  private final int size;

  TableSamples(
      Table table,
      List<ColumnEncoder> encoders,
      int targetColumn,
      Labels labels,
      DataSchema schema) {
    this.table = table;
    format = table.format();
    options = table.options();
    this.encoders = encoders;
    this.targetColumn = targetColumn;
    this.labels = labels;
    this.schema = schema;
    table.forEachBlock(this::findSamples);
    size = rows - dropped.cardinality();
    TableLimits.requireSamples(name(), size, schema);
  }

  /** Returns the samples of a table under an existing {@code schema}. */
  static TableSamples like(
      Table table, List<ColumnEncoder> encoders, int target, DataSchema schema) {
    Labels labels =
        Labels.known(
            table.name(), table.format().describe(target), schema.target(), table.numbers());
    return new TableSamples(table, encoders, target, labels, schema);
  }

  /** Returns the unfitted schema, without scales or imputation values. */
  static DataSchema unscaled(TableFormat format, List<ColumnEncoder> encoders, Target target) {
    return new DataSchema(
        encoders.stream().map(ColumnEncoder::unfitted).toList(),
        target,
        format.unitsOf(
            Stream.concat(encoders.stream().map(ColumnEncoder::name), Stream.of(target.name()))));
  }

  List<ColumnEncoder> encoders() {
    return encoders;
  }

  Labels labels() {
    return labels;
  }

  @Override
  public String name() {
    return table.name();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public DataSchema schema() {
    return schema;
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
    return OptionColumns.has(format, column);
  }

  @Override
  public List<String> cells(String column) {
    int index = OptionColumns.ofSplit(name(), format, targetColumn, column);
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

  @Override
  public SampleFile withCategoriesOf(IntPredicate isTraining, List<String> notes) {
    return withCategories(
        columns ->
            forEachOfSamples(
                isTraining,
                block -> Parallel.forEach(columns.size(), i -> columns.get(i).add(block))),
        notes);
  }

  /**
   * @param counting adds the training rows to the categorical columns
   */
  TableSamples withCategories(Consumer<List<TrainingCategories>> counting, List<String> notes) {
    Map<Integer, TrainingCategories> counts = new HashMap<>();
    encoders.stream()
        .filter(encoder -> encoder.categories() != null)
        .forEach(encoder -> counts.put(encoder.column(), new TrainingCategories(encoder)));
    if (counts.isEmpty()) {
      return this;
    }
    counting.accept(List.copyOf(counts.values()));
    List<ColumnEncoder> fitted =
        encoders.stream()
            .map(all -> all.categories() == null ? all : counts.get(all.column()).encoder(options))
            .toList();
    TableColumns.recountCategories(format, options, fitted, notes);
    DataSchema own = unscaled(format, fitted, schema.target());
    int fewer = schema.features() - own.features();
    if (fewer > 0) {
      notes.add(
          "categories with too few training rows for a feature of their own: %,d".formatted(fewer));
    }
    return new TableSamples(table, fitted, targetColumn, labels, own);
  }

  @Override
  public List<String> unknownCategories() {
    List<UnknownCategories> unknown = encoders.stream().map(UnknownCategories::new).toList();
    forEachOfSamples(any -> true, block -> unknown.forEach(column -> column.add(block)));
    return unknown.stream().flatMap(column -> column.warning().stream()).toList();
  }

  @Override
  public boolean hasRobustScaling() {
    return options.hasRobustScaling();
  }

  @Override
  public double[] weights() {
    if (options.sampleWeights().isEmpty()) {
      return null;
    }
    int column = OptionColumns.ofWeights(name(), format, targetColumn, options.sampleWeights());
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
    table.forEachBlock(
        block ->
            action.accept(
                block.select(any -> !dropped.get(row[0]++) && isWanted.test(sample[0]++))));
  }

  private double[] targetsOf(ColumnBlock block) {
    return labels.of(block.column(targetColumn), block.lines(), false);
  }

  private void findSamples(ColumnBlock block) {
    double[] targets = targetsOf(block);
    ColumnEncoder[] missing =
        ColumnEncoder.firstMissing(
            options.missing() == TableOptions.Missing.FILL ? List.of() : encoders, block);
    for (int row = 0; row < targets.length; row++) {
      boolean hasTarget = !Double.isNaN(targets[row]);
      if (hasTarget && missing[row] != null && options.missing() == TableOptions.Missing.REFUSE) {
        throw ShareableText.attach(
            new DataException(
                "%s: row %d, %s has a missing value (use --missing fill to impute it, or --missing drop to skip the row)"
                    .formatted(name(), block.lines()[row], missing[row].name())),
            "row %d has a missing value; use --missing fill or drop",
            block.lines()[row]);
      }
      if (!hasTarget || missing[row] != null) {
        dropped.set(rows);
      }
      rows = Math.incrementExact(rows);
    }
  }
}
