package dev.starling.data.table.format;

import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.ColumnBuilder;
import dev.starling.data.table.block.Selection;
import dev.starling.data.table.block.ValueType;
import dev.starling.data.text.Spelling;
import dev.starling.data.text.TextFile;
import java.io.CharArrayReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Decodes a text into blocks, without its titles, header and units. Delimited text is parsed by the
 * tasks, and any other by the calling thread. Used once.
 */
final class TextBlocks {
  /** A program at the other end of a pipe may wait for the answer to its rows. */
  private static final int STREAMED_ROWS = 256;

  private final TextFile file;
  private final TableFormat format;
  private final Selection selection;
  private final Consumer<Supplier<ColumnBlock>> tasks;

  /** Is 0 before any task parses. */
  private int rowsToSkip;

  TextBlocks(
      TextFile file,
      TableFormat format,
      Selection selection,
      Consumer<Supplier<ColumnBlock>> tasks) {
    this.file = file;
    this.format = format;
    this.selection = selection;
    this.tasks = tasks;
    rowsToSkip = format.skippedRows() + (format.hasHeader() ? 1 : 0);
  }

  /** Submits all blocks, and returns the number of lines. */
  long submit(boolean isStream) {
    int maxRows = ColumnBlock.maxRows(format.columns());
    try (Reader text = format.open(file)) {
      return !isStream
              && format.syntax() instanceof RowSyntax.Delimited syntax
              && syntax.separator() != Separator.BLANKS
          ? submitPieces(
              syntax,
              new TextCutter(text, syntax.separator().mark(), maxRows, ColumnBlock.MAX_CHARS))
          : submitParsed(
              text, isStream ? Integer.highestOneBit(Math.min(STREAMED_ROWS, maxRows)) : maxRows);
    } catch (IOException error) {
      throw file.unreadable(error);
    }
  }

  private long submitPieces(RowSyntax.Delimited syntax, TextCutter cutter) throws IOException {
    while (true) {
      TextCutter.Piece piece = cutter.next();
      if (piece == null) {
        return cutter.lines();
      }
      tasks.accept(
          rowsToSkip > 0 ? parse(syntax, piece)::build : () -> parse(syntax, piece).build());
    }
  }

  private Builder parse(RowSyntax.Delimited syntax, TextCutter.Piece piece) {
    Builder block = new Builder();
    Row row = new Row(piece.linesBefore());
    try (Reader text = new CharArrayReader(piece.text())) {
      if (piece.hasQuotes()) {
        syntax.forEachRow(file.name(), text, row, block::add);
      } else {
        syntax.separator().parse(file.name(), text, row, false, block::add);
      }
    } catch (IOException error) {
      throw file.unreadable(error);
    }
    return block;
  }

  private long submitParsed(Reader text, int maxRows) throws IOException {
    Builder[] block = {new Builder()};
    long[] line = {0};
    format
        .syntax()
        .forEachRow(
            file.name(),
            text,
            row -> {
              line[0] = row.line();
              block[0].add(row);
              if (block[0].rows == maxRows || block[0].chars >= ColumnBlock.MAX_CHARS) {
                tasks.accept(block[0]::build);
                block[0] = new Builder();
              }
              return true;
            });
    tasks.accept(block[0]::build);
    return line[0];
  }

  private final class Builder {
    private final ColumnBuilder[] columns = new ColumnBuilder[format.columns()];
    private final LongStream.Builder lines = LongStream.builder();
    private final List<ColumnBlock.Irregular> irregular = new ArrayList<>();
    private final List<Long> headers = new ArrayList<>();
    private int rows;
    private long chars;

    Builder() {
      Arrays.setAll(columns, any -> new ColumnBuilder(ValueType.DECIMAL, selection.numbers()));
    }

    /** Returns true, which asks the parser for the next row. */
    boolean add(Row row) {
      if (rowsToSkip > 0) {
        rowsToSkip--;
      } else if (format.nonSamples().isUnits(row)) {
        return true;
      } else if (format.nonSamples().isHeader(file.name(), row)) {
        headers.add(row.line());
      } else if (selection.lines().test(row.line())) {
        addSample(row);
      }
      return true;
    }

    private void addSample(Row row) {
      rows++;
      chars += row.end(row.size() - 1);
      lines.add(row.line());
      for (int i = 0; i < columns.length; i++) {
        columns[i].add(columns[i].entryOf(row.chars(), row.start(i), row.end(i)));
      }
      if (row.size() < columns.length || row.hasCellsFrom(columns.length)) {
        irregular.add(
            new ColumnBlock.Irregular(row.line(), row.size(), row.isQuoted(row.size() - 1)));
      }
    }

    ColumnBlock build() {
      boolean hasNulls = format.syntax() instanceof CheckedQuotes syntax && syntax.hasHiveNulls();
      UnaryOperator<String> nulls = cell -> cell.equals(Spelling.HIVE_NULL) ? "" : cell;
      List<Column> built =
          Stream.of(columns)
              .map(ColumnBuilder::build)
              .map(column -> hasNulls ? column.withTexts(nulls, selection.numbers()) : column)
              .toList();
      return new ColumnBlock(lines.build().toArray(), built.size(), built::get, irregular, headers);
    }
  }
}
