package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.RowLayout;
import dev.starling.data.ShareableText;
import dev.starling.data.Target;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleWeights;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.ObjDoubleConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The samples of a delimited table. Rows without a target are skipped, and optionally rows with any
 * missing value.
 */
final class TableSamples implements SampleFile {
  private final Table table;
  private final TableFormat format;
  private final TableOptions options;
  private final List<ColumnEncoder> encoders;
  private final int targetColumn;
  private final Labels labels;
  private final DataSchema schema;
  private int size;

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
    forEachSample((row, target) -> size = Math.incrementExact(size));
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
  static DataSchema unscaled(List<ColumnEncoder> encoders, Target target) {
    return new DataSchema(encoders.stream().map(ColumnEncoder::unfitted).toList(), target);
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
  public RowLayout layout(DataSchema fitted) {
    return RowLayout.compact(fitted);
  }

  @Override
  public void forEach(Sink sink) {
    RowEncoder encoder = new RowEncoder(name(), encoders);
    forEachSample((row, target) -> sink.accept(encoder.encode(row), target));
  }

  @Override
  public double[] targets() {
    double[] targets = new double[size];
    int[] next = {0};
    forEachSample((row, target) -> targets[next[0]++] = target);
    return targets;
  }

  @Override
  public boolean hasColumn(String column) {
    return !column.isEmpty()
        && IntStream.range(0, format.columns())
            .anyMatch(
                each ->
                    column.equals(format.nameOf(each))
                        || column.equals(Integer.toString(each + 1)));
  }

  @Override
  public List<String> cells(String column) {
    int index = format.columnOf(column, name());
    if (index == targetColumn) {
      throw new DataException(
          "%s: %s is the target, so the rows cannot be split by it"
              .formatted(name(), format.describe(index)));
    }
    List<String> cells = new ArrayList<>(size);
    Map<String, String> distinct = new HashMap<>();
    forEachSample(
        (row, target) -> cells.add(distinct.computeIfAbsent(row.cell(index), cell -> cell)));
    return cells;
  }

  @Override
  public SampleFile withCategoriesOf(IntPredicate isTraining, List<String> notes) {
    Map<Integer, TrainingCategories> counts = new HashMap<>();
    encoders.stream()
        .filter(encoder -> encoder.categories() != null)
        .forEach(encoder -> counts.put(encoder.column(), new TrainingCategories(encoder)));
    if (counts.isEmpty()) {
      return this;
    }
    int[] sample = {0};
    forEachSample(
        (row, target) -> {
          if (isTraining.test(sample[0]++)) {
            counts.values().forEach(count -> count.add(row));
          }
        });
    List<ColumnEncoder> fitted =
        encoders.stream()
            .map(all -> all.categories() == null ? all : counts.get(all.column()).encoder(options))
            .toList();
    TableColumns.recountCategories(format, fitted, notes);
    DataSchema own = unscaled(fitted, schema.target());
    int fewer = schema.features() - own.features();
    if (fewer > 0) {
      notes.add(
          "categories with too few training rows for a feature of their own: %,d".formatted(fewer));
    }
    return new TableSamples(table, fitted, targetColumn, labels, own);
  }

  @Override
  public List<String> unknownCategories() {
    RowEncoder encoder = new RowEncoder(name(), encoders);
    forEachSample((row, target) -> encoder.encode(row));
    return encoder.warnings();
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
    int column = format.columnOf(options.sampleWeights(), name());
    if (column == targetColumn) {
      throw new DataException(
          "%s: %s cannot be both the target and the sample weight"
              .formatted(name(), format.describe(column)));
    }

    DoubleStream.Builder weights = DoubleStream.builder();
    forEachSample(
        (row, target) ->
            weights.add(
                SampleWeights.checked(row.number(column), row.cell(column), name(), row.line())));
    return weights.build().toArray();
  }

  /** Passes each row that is a sample, with its target, to {@code action}. */
  private void forEachSample(ObjDoubleConsumer<Row> action) {
    table.forEachRow(
        row -> {
          double target = target(row);
          if (!Double.isNaN(target)
              && (options.missing() == TableOptions.Missing.FILL || !hasMissingValue(row))) {
            action.accept(row, target);
          }
        });
  }

  private double target(Row row) {
    return labels.classes().isEmpty() && !Double.isNaN(row.number(targetColumn))
        ? row.number(targetColumn)
        : labels.of(
            row.chars(targetColumn), row.start(targetColumn), row.end(targetColumn), row.line());
  }

  private boolean hasMissingValue(Row row) {
    Optional<ColumnEncoder> firstMissing =
        encoders.stream().filter(encoder -> encoder.isMissing(row)).findFirst();
    if (firstMissing.isPresent() && options.missing() == TableOptions.Missing.REFUSE) {
      throw ShareableText.attach(
          new DataException(
              ("%s: row %d, %s has a missing value (use --missing fill to impute it, or "
                      + "--missing drop to skip the row)")
                  .formatted(name(), row.line(), firstMissing.get().name())),
          "row %d has a missing value; use --missing fill or drop",
          row.line());
    }
    return firstMissing.isPresent();
  }
}
