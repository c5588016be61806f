package dev.starling.data.table;

import dev.starling.data.HeapFullException;
import dev.starling.data.LoadProgress;
import dev.starling.data.table.block.BlockStore;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.table.format.Note;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableLimits;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.table.survey.TotalRows;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.NumberText;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A table that was decoded once, and whose blocks can then be passed over cheaply. If they cannot
 * be stored, each pass decodes the file again. Used by one thread.
 *
 * @param notes what was inferred about the format, and which rows were dropped
 * @param totals the lines of the rows that are totals of other rows
 * @param mapping translates each block on its way to a pass
 */
record Table(
    TableInput file,
    TableFormat format,
    TableOptions options,
    List<Note> notes,
    Selection selection,
    BlockStore store,
    Set<Long> totals,
    UnaryOperator<ColumnBlock> mapping)
    implements AutoCloseable {

  /** The store gets one part in this many of the heap, which leaves the rest to the samples. */
  private static final int HEAP_PARTS = 16;

  /**
   * Decodes a table.
   *
   * @param observer receives each block, including rows that turn out to be totals
   * @param minValues maps the number of rows so far to a lower bound on their features and targets
   * @throws HeapFullException as soon as that bound exceeds the heap
   */
  static Table parse(
      TableInput file,
      TableFormat format,
      TableOptions options,
      IntPredicate columns,
      Consumer<ColumnBlock> observer,
      LongUnaryOperator minValues) {
    BlockStore store = new BlockStore(Runtime.getRuntime().maxMemory() / HEAP_PARTS);
    TotalRows totals = new TotalRows(format, options);
    Selection selection = file.allRows(columns.or(totals::needs), options.numbers(format));
    long expectedRows = file.expectedRows();
    long[] rows = {0};
    try {
      file.read(
          format,
          selection,
          block -> {
            totals.add(block);
            observer.accept(block);
            store.add(block);
            rows[0] += block.rows();
            LoadProgress.report(rows[0], expectedRows);
            long values = minValues.applyAsLong(rows[0]);
            TableLimits.requireFirstRows(file.name(), expectedRows, rows[0], values);
            if (!TableLimits.isLikelyToFit(expectedRows, rows[0], values)) {
              store.close(); // The file will probably be refused, so spare the disk.
            }
          });
    } catch (RuntimeException refused) {
      store.close();
      throw refused;
    }
    List<String> onTotals = new ArrayList<>();
    Set<Long> lines = totals.lines(onTotals);
    List<Note> notes =
        Stream.concat(format.notes().stream(), onTotals.stream().map(Note::of)).toList();
    return new Table(file, format, options, notes, selection, store, lines, block -> block);
  }

  /** Returns a view with other column names and translated rows. */
  Table mapped(List<String> names, UnaryOperator<ColumnBlock> translation) {
    return new Table(
        file, format.withNames(names), options, notes, selection, store, totals, translation);
  }

  String name() {
    return file.name();
  }

  NumberText numbers() {
    return options.numbers(format);
  }

  /** Passes on the rows that may be samples. */
  void forEachBlock(Consumer<ColumnBlock> action) {
    Consumer<ColumnBlock> withoutTotals =
        block ->
            action.accept(
                mapping.apply(
                    totals.isEmpty()
                        ? block
                        : block.select(row -> !totals.contains(block.lines()[row]))));
    try {
      if (store.isOpen()) {
        store.forEach(withoutTotals);
      } else {
        file.read(format, selection, withoutTotals);
      }
    } catch (IOException error) {
      throw DataFile.unreadable(name(), error);
    }
  }

  /**
   * Returns a code for each of the {@code size} rows that are not dropped. It is equal for equal
   * cells, also of two tables, and unique for a missing one.
   */
  long[] codes(int column, BitSet dropped, int size) {
    LongBuffer codes = LongBuffer.allocate(size);
    long firstMissing = RandomStream.scramble(name().hashCode());
    int[] row = {0};
    forEachBlock(block -> {
      Column cells = block.column(column);
      for (char entry : cells.codes()) {
        if (!dropped.get(row[0]++)) {
          boolean isMissing = cells.isText(entry) && NumberText.isMissing(cells.text(entry));
          codes.put(isMissing ? firstMissing + codes.position() : cells.code(entry));
        }
      }
    });
    return codes.array();
  }

  /** Surveys the rows that may be samples; see {@link TableSurvey#requireWholeRows}. */
  TableSurvey survey(TableOptions wanted, int target) {
    TableSurvey survey = new TableSurvey(name(), file.expectedRows(), format, wanted, target);
    forEachBlock(survey::add);
    return survey.requireWholeRows();
  }

  @Override
  public void close() {
    store.close();
  }
}
