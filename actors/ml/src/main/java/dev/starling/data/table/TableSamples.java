package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.ShareableText;
import dev.starling.data.Target;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.text.TextFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The samples of a delimited table. Rows without a target are skipped, and optionally rows with any
 * missing value.
 */
final class TableSamples implements SampleFile {
  private final TextFile file;
  private final TableFormat format;
  private final TableOptions.Missing missing;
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
      TableOptions.Missing missing,
      List<ColumnEncoder> encoders,
      int targetColumn,
      Labels labels,
      DataSchema schema,
      long samples) {
    this.file = file;
    this.format = format;
    this.missing = missing;
    this.encoders = encoders;
    this.targetColumn = targetColumn;
    this.labels = labels;
    this.schema = schema;
    features = encoders.stream().mapToInt(ColumnEncoder::features).sum();
    size = Math.toIntExact(samples == UNCOUNTED ? counted() : samples);
  }

  private long counted() {
    long[] count = {0};
    forEach((ignored, target) -> count[0]++, false);
    return count[0];
  }

  /** Returns the unfitted schema, without scales or imputation values. */
  static DataSchema unscaled(List<ColumnEncoder> encoders, Target target) {
    List<FeatureColumn> columns = new ArrayList<>();
    for (ColumnEncoder encoder : encoders) {
      List<String> categories =
          encoder.categories() == null ? List.of() : encoder.categories().categories();
      columns.add(
          new FeatureColumn(
              encoder.name(), categories, 0, Collections.nCopies(encoder.features(), Scale.NONE)));
    }
    return new DataSchema(columns, target);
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
    forEach(sink, true);
  }

  @Override
  public double[] targets() {
    double[] targets = new double[size];
    int[] row = {0};
    forEach((ignored, target) -> targets[row[0]++] = target, false);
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
    forEach(
        (ignored, target) -> {},
        false,
        row ->
            cells.add(
                distinct.computeIfAbsent(index < row.size() ? row.cell(index) : "", cell -> cell)));
    return cells;
  }

  private void forEach(Sink sink, boolean isCoded) {
    forEach(sink, isCoded, row -> {});
  }

  private void forEach(Sink sink, boolean isCoded, Consumer<Row> rowOfSample) {
    double[] coded = new double[features];
    TableSurvey.forEachRow(
        file,
        format,
        row -> {
          double target = target(row);
          if (Double.isNaN(target)
              || (missing != TableOptions.Missing.FILL && hasMissingValue(row))) {
            return;
          }
          if (isCoded) {
            code(row, coded);
          }
          rowOfSample.accept(row);
          sink.accept(coded, target);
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
