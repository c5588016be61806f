package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.LoadProgress;
import dev.starling.data.parquet.ParquetType;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.sample.PredictionInput.Block;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.encoding.ColumnMatch;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.MappedCells;
import dev.starling.data.table.encoding.UnknownCategories;
import dev.starling.data.table.format.Note;
import dev.starling.data.table.format.RowErrors;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Inference input from a table. */
public final class TableRows implements PredictionInput {
  private final TableInput file;
  private final TableFormat format;
  private final List<ColumnEncoder> encoders;
  private final List<UnknownCategories> unknown;

  private final NumberText numbers;
  private final CompactRows rows;

  /** Minimum number of cells per row. */
  private final int needed;

  public TableRows(TableInput file, TableOptions options, DataSchema schema) {
    this.file = file;
    format = MappedCells.formatOf(file, options, schema);
    encoders = ColumnMatch.of(file.name(), format, options, schema).encoders();
    unknown = encoders.stream().map(UnknownCategories::new).toList();
    numbers = new NumberText(format.decimalComma());
    rows = new CompactRows(schema);

    needed = 1 + encoders.stream().mapToInt(ColumnEncoder::column).max().orElse(0);
  }

  @Override
  public List<String> columns() {
    return IntStream.range(0, format.columns()).mapToObj(format::nameOf).toList();
  }

  @Override
  public List<String> notes() {
    return Note.lines(format.notes());
  }

  @Override
  public List<String> warnings() {
    return unknown.stream()
        .flatMap(column -> column.warning().stream())
        .map(file::withOwnRows)
        .toList();
  }

  @Override
  public Optional<ParquetType> declaredType(int column) {
    return file.declaredType(column);
  }

  @Override
  public void forEachBlock(Consumer<Block> sink) {
    long expectedRows = file.expectedRows();
    long[] done = {0};
    try {
      file.read(
          format,
          file.allRows(column -> true, numbers),
          this::encode,
          (block, encoded) -> {
            unknown.forEach(column -> column.add(block));
            encoded.ifPresent(sink);
            done[0] += block.rows();
            LoadProgress.report(done[0], expectedRows);
          });
    } catch (DataException error) {
      throw file.withOwnRows(error);
    }
  }

  private Optional<Block> encode(ColumnBlock block) {
    block.irregular().forEach(this::requireColumns);
    if (block.rows() == 0) {
      return Optional.empty();
    }
    SampleBlock samples =
        ColumnEncoder.encode(file.name(), encoders, block, new double[block.rows()]);
    return Optional.of(
        new Block(
            rows.unlabelled(file.name(), samples, block.lines()),
            IntStream.range(0, block.width())
                .mapToObj(block::column)
                .map(Column::original)
                .map(this::cells)
                .toList()));
  }

  private void requireColumns(ColumnBlock.Irregular row) {
    if (row.cells() > format.columns() || row.cells() < needed) {
      throw RowErrors.misfit(file.name(), row.line(), row.cells(), format.columns(), true);
    }
  }

  private Cells cells(Column column) {
    int[] codes = new int[column.codes().length];
    Arrays.setAll(codes, row -> column.codes()[row]);
    return new Cells(
        new AbstractList<>() {
          @Override
          public Cell get(int entry) {
            return cell(column, entry);
          }

          @Override
          public int size() {
            return column.entries();
          }
        },
        codes);
  }

  private Cell cell(Column column, int entry) {
    String original = column.text(entry);
    String text = column.isText(entry) ? NormalCell.of(original) : original;
    double number = text.equals(original) ? column.number(entry) : numbers.of(text);
    boolean isNumber = !Double.isNaN(number);
    return new Cell(
        isNumber && column.isText(entry) && !isPlain(text) ? Labels.nameOf(number) : text,
        isNumber,
        original);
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
