package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.ShareableText;
import dev.starling.data.preprocessing.RowScaler;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Inference input from a table. */
public final class TableRows implements PredictionInput {
  private final TableInput file;
  private final TableFormat format;
  private final RowEncoder encoder;

  private final NumberText numbers;
  private final RowScaler scaler;

  /** Minimum number of cells per row. */
  private final int needed;

  public TableRows(TableInput file, TableOptions options, DataSchema schema) {
    this.file = file;
    format = file.format(options, schema);
    List<ColumnEncoder> encoders = ColumnMatch.of(file.name(), format, options, schema).encoders();
    encoder = new RowEncoder(file.name(), encoders);
    numbers = new NumberText(format.decimalComma());
    scaler = new RowScaler(file.name(), schema);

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
    return encoder.warnings().stream().map(file::withOwnRows).toList();
  }

  @Override
  public void forEach(Sink sink) {
    try {
      file.forEachRow(
          format,
          row -> {
            requireColumns(row);
            sink.accept(cells(row), scaler.scaled(encoder.encode(row), row.line()));
          },
          header -> {});
    } catch (DataException error) {
      throw file.withOwnRows(error);
    }
  }

  private void requireColumns(Row row) {
    if (row.hasCellsFrom(format.columns()) || row.size() < needed) {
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
      cells.add(cell(row, column));
    }
    return cells;
  }

  private Cell cell(Row row, int column) {
    double number = numbers.of(row.chars(column), row.start(column), row.end(column));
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
