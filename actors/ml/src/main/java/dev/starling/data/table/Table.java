package dev.starling.data.table;

import dev.starling.data.HeapFullException;
import dev.starling.data.LoadProgress;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.NumberText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;

/**
 * A table whose text was parsed once, and whose samples can then be passed over cheaply. If the
 * buffer of rows cannot be written, each pass parses the text again. Used by one thread.
 *
 * @param notes what was inferred about the format, and which rows were dropped
 * @param totals the lines of the rows that are totals of other rows
 * @param mapping translates each row on its way to a pass
 */
record Table(
    TableInput file,
    TableFormat format,
    TableOptions options,
    List<String> notes,
    RowBuffer buffer,
    Set<Long> totals,
    UnaryOperator<Row> mapping)
    implements AutoCloseable {

  /** The buffer gets one part in this many of the heap, which leaves the rest to the samples. */
  private static final int HEAP_PARTS = 16;

  private static final int CELLS_PER_HEAP_CHECK = 1 << 20;

  /**
   * Parses the text of a table.
   *
   * @param observer receives each row, including those that turn out to be totals
   * @param minValues maps the number of rows so far to a lower bound on their features and targets
   * @throws HeapFullException as soon as that bound exceeds the heap
   */
  static Table parse(
      TableInput file,
      TableFormat format,
      TableOptions options,
      Consumer<Row> observer,
      LongUnaryOperator minValues) {
    RowBuffer buffer = new RowBuffer(Runtime.getRuntime().maxMemory() / HEAP_PARTS);
    NumberText numbers = options.numbers(format);
    TotalRows totals = new TotalRows(format, options);
    int rowsPerCheck = 1 + CELLS_PER_HEAP_CHECK / format.columns();
    long[] rows = {0};
    try {
      file.forEachRow(
          format,
          row -> {
            totals.add(row.parseNumbers(numbers));
            observer.accept(row);
            buffer.add(row);
            if (++rows[0] % rowsPerCheck == 0) {
              LoadProgress.report(rows[0], file.expectedRows());
              long values = minValues.applyAsLong(rows[0]);
              TableLimits.requireFirstRows(file.name(), file.expectedRows(), rows[0], values);
              if (!TableLimits.isLikelyToFit(file.expectedRows(), rows[0], values)) {
                buffer.close(); // The file will probably be refused, so spare the disk.
              }
            }
          },
          totals::addRepeatedHeader);
    } catch (RuntimeException refused) {
      buffer.close();
      throw refused;
    }
    List<String> notes = new ArrayList<>(format.warnings());
    Set<Long> lines = totals.lines(notes);
    return new Table(file, format, options, notes, buffer, lines, row -> row);
  }

  /** Returns a view with other column names and translated rows. */
  Table mapped(List<String> names, UnaryOperator<Row> translation) {
    return new Table(file, format.withNames(names), options, notes, buffer, totals, translation);
  }

  String name() {
    return file.name();
  }

  NumberText numbers() {
    return options.numbers(format);
  }

  /** Passes every row that may be a sample to {@code action}, with its numbers parsed. */
  void forEachRow(Consumer<Row> action) {
    Consumer<Row> unlessTotal =
        row -> {
          if (totals.isEmpty() || !totals.contains(row.line())) {
            action.accept(mapping.apply(row));
          }
        };
    if (!buffer.isOpen()) {
      NumberText numbers = numbers();
      file.forEachRow(format, row -> unlessTotal.accept(row.parseNumbers(numbers)), header -> {});
      return;
    }
    try {
      buffer.forEach(unlessTotal);
    } catch (IOException error) {
      throw DataFile.unreadable(name(), error);
    }
  }

  @Override
  public void close() {
    buffer.close();
  }
}
