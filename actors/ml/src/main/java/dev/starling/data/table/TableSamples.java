package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.ShareableText;
import dev.starling.data.Target;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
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
  private final TextFile file;
  private final TableFormat format;
  private final TableOptions.Missing missing;
  private final TableOptions options;
  private final List<ColumnEncoder> encoders;
  private final int targetColumn;
  private final Labels labels;
  private final DataSchema schema;
  private final int features;
  private final int size;

  /** Marks a sample count that is not known yet. */
  static final long UNCOUNTED = -1;

  /**
   * @param targetColumn zero-based position of the target
   * @param samples the sample count, or {@link #UNCOUNTED} to count them in an extra pass
   */
  TableSamples(
      TextFile file,
      TableFormat format,
      TableOptions options,
      List<ColumnEncoder> encoders,
      int targetColumn,
      Labels labels,
      DataSchema schema,
      long samples) {
    this.file = file;
    this.format = format;
    this.options = options;
    missing = options.missing();
    this.encoders = encoders;
    this.targetColumn = targetColumn;
    this.labels = labels;
    this.schema = schema;
    features = encoders.stream().mapToInt(ColumnEncoder::features).sum();
    size = Math.toIntExact(samples == UNCOUNTED ? counted() : samples);
    TableLimits.requireSamples(file.name(), size, features);
  }

  private long counted() {
    long[] count = {0};
    forEachSample((row, target) -> count[0]++);
    return count[0];
  }

  /** Returns the unfitted schema, without scales or imputation values. */
  static DataSchema unscaled(List<ColumnEncoder> encoders, Target target) {
    return new DataSchema(encoders.stream().map(ColumnEncoder::unfitted).toList(), target);
  }

  @Override
  public String name() {
    return file.name();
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
  public void forEach(Sink sink) {
    double[] coded = new double[features];
    forEachSample(
        (row, target) -> {
          code(row, coded);
          sink.accept(coded, target);
        });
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
    int index = format.columnOf(column, file.name());
    if (index == targetColumn) {
      throw new DataException(
          "%s: %s is the target, so the rows cannot be split by it"
              .formatted(file.name(), format.describe(index)));
    }
    List<String> cells = new ArrayList<>(size);
    Map<String, String> distinct = new HashMap<>();
    forEachSample(
        (row, target) ->
            cells.add(
                distinct.computeIfAbsent(index < row.size() ? row.cell(index) : "", cell -> cell)));
    return cells;
  }

  @Override
  public SampleFile withCategoriesOf(IntPredicate isTraining, List<String> notes) {
    if (encoders.stream().allMatch(encoder -> encoder.categories() == null)) {
      return this;
    }
    List<TrainingCategories> counts = encoders.stream().map(TrainingCategories::new).toList();
    int[] sample = {0};
    forEachSample(
        (row, target) -> {
          if (isTraining.test(sample[0]++)) {
            counts.forEach(count -> count.add(row));
          }
        });
    List<ColumnEncoder> fitted =
        counts.stream().map(count -> count.encoder(options.maxCategories())).toList();
    DataSchema own = unscaled(fitted, schema.target());
    int fewer = schema.features() - own.features();
    if (fewer > 0) {
      notes.add(
          "categories with too few training rows for a feature of their own: %,d".formatted(fewer));
    }
    return new TableSamples(file, format, options, fitted, targetColumn, labels, own, size);
  }

  @Override
  public List<String> unknownCategories() {
    List<UnknownCategories> unknown =
        schema.columns().stream().map(UnknownCategories::new).toList();
    double[] coded = new double[features];
    forEachSample(
        (row, target) -> {
          code(row, coded);
          int at = 0;
          for (int index = 0; index < encoders.size(); index++) {
            ColumnEncoder encoder = encoders.get(index);
            if (encoder.isUnknown(row, coded, at)) {
              unknown.get(index).add(row.cell(encoder.column()));
            }
            at += encoder.features();
          }
        });
    return unknown.stream().flatMap(column -> column.warnings().stream()).toList();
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
    int column = format.columnOf(options.sampleWeights(), file.name());
    if (column == targetColumn) {
      throw new DataException(
          "%s: %s cannot be both the target and the sample weight"
              .formatted(file.name(), format.describe(column)));
    }
    NumberText numbers = options.numbers(format);
    DoubleStream.Builder weights = DoubleStream.builder();
    forEachSample(
        (row, target) -> {
          String cell = column < row.size() ? row.cell(column) : "";
          weights.add(SampleWeights.checked(numbers.of(cell), cell, file.name(), row.line()));
        });
    return weights.build().toArray();
  }

  /** Passes each row that is a sample, with its target, to {@code action}. */
  private void forEachSample(ObjDoubleConsumer<Row> action) {
    TableSurvey.forEachRow(
        file,
        format,
        row -> {
          double target = target(row);
          if (Double.isNaN(target)
              || (missing != TableOptions.Missing.FILL && hasMissingValue(row))) {
            return;
          }
          action.accept(row, target);
        });
  }

  private double target(Row row) {
    return targetColumn >= row.size()
        ? Double.NaN
        : labels.of(row.chars(), row.start(targetColumn), row.end(targetColumn), row.line());
  }

  private boolean hasMissingValue(Row row) {
    Optional<ColumnEncoder> firstMissing =
        encoders.stream().filter(encoder -> encoder.isMissing(row)).findFirst();
    if (firstMissing.isPresent() && missing == TableOptions.Missing.REFUSE) {
      throw ShareableText.attach(
          new DataException(
              ("%s: row %d, %s has a missing value (use --missing fill to impute it, or "
                      + "--missing drop to skip the row)")
                  .formatted(file.name(), row.line(), firstMissing.get().name())),
          "row %d has a missing value; use --missing fill or drop",
          row.line());
    }
    return firstMissing.isPresent();
  }

  private void code(Row row, double[] coded) {
    int at = 0;
    for (ColumnEncoder encoder : encoders) {
      encoder.encode(file.name(), row, coded, at);
      at += encoder.features();
    }
  }
}
