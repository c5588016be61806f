package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.ShareableText;
import dev.starling.data.preprocessing.RowScaler;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Inference input from a delimited table. */
public final class TableRows implements PredictionInput {
  private final TextFile file;
  private final TableFormat format;
  private final List<ColumnEncoder> encoders;

  /** One for each of the {@link #encoders}. */
  private final List<UnknownCategories> unknown;

  private final NumberText numbers;
  private final RowScaler scaler;
  private final double[] features;

  /** Minimum number of cells per row. */
  private final int needed;

  public TableRows(TextFile file, TableFormat format, TableOptions options, DataSchema schema) {
    this.file = file;
    this.format = format;
    encoders = ColumnMatch.of(file.name(), format, options, schema).encoders();
    unknown = schema.columns().stream().map(UnknownCategories::new).toList();
    numbers = new NumberText(format.decimalComma());
    scaler = new RowScaler(file.name(), schema);
    features = new double[schema.features()];
    needed = 1 + encoders.stream().mapToInt(ColumnEncoder::column).max().orElse(0);
  }

  @Override
  public List<String> columns() {
    return IntStream.range(0, format.columns()).mapToObj(format::nameOf).toList();
  }

  @Override
  public List<String> notes() {
    return format.warnings();
  }

  @Override
  public List<String> warnings() {
    return unknown.stream().flatMap(column -> column.warnings().stream()).toList();
  }

  @Override
  public void forEach(Sink sink) {
    TableSurvey.forEachRow(
        file,
        format,
        row -> {
          requireColumns(row);
          int at = 0;
          for (int index = 0; index < encoders.size(); index++) {
            ColumnEncoder encoder = encoders.get(index);
            encoder.encode(file.name(), row, features, at);
            if (encoder.isUnknown(row, features, at)) {
              unknown.get(index).add(row.cell(encoder.column()));
            }
            at += encoder.features();
          }
          sink.accept(cells(row), scaler.scaled(features, row.line()));
        });
  }

  private void requireColumns(Row row) {
    boolean isLonger =
        IntStream.range(format.columns(), row.size()).anyMatch(column -> !row.isEmpty(column));
    if (isLonger || row.size() < needed) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d has %d columns where others have %d; is a quote or a separator missing there?"
                  .formatted(file.name(), row.line(), row.size(), format.columns())),
          "row %d has %d columns, and other rows have %d; check its quotes and separators",
          row.line(),
          row.size(),
          format.columns());
    }
  }

  private List<Cell> cells(Row row) {
    List<Cell> cells = new ArrayList<>(format.columns());
    for (int column = 0; column < format.columns(); column++) {
      cells.add(column < row.size() ? cell(row, column) : new Cell("", false));
    }
    return cells;
  }

  private Cell cell(Row row, int column) {
    double number = numbers.of(row.chars(), row.start(column), row.end(column));
    String text = row.cell(column);
    boolean isNumber = !Double.isNaN(number);
    return new Cell(isNumber && !isPlain(text) ? Labels.nameOf(number) : text, isNumber);
  }

  /**
   * Returns whether a number is already locale-independent and can stay as written, so that 007
   * remains 007.
   */
  private boolean isPlain(String number) {
    return number
        .chars()
        .allMatch(c -> "0123456789+-eE".indexOf(c) >= 0 || (c == '.' && !format.decimalComma()));
  }
}
