package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.LoadProgress;
import dev.starling.data.SourceSpec;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.sample.SplitKey;
import dev.starling.data.sample.SplitPoints;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.encoding.ColumnMatch;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.MappedCells;
import dev.starling.data.table.encoding.TableColumns;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.text.NumberText;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A table whose chunks can be read independently, and the roles of its columns. Skipped rows are
 * not parsed. Thread-safe.
 */
public final class ChunkedTable {
  /** Independent of the number of machines, so that merged moments have the same rounding. */
  private static final int MAX_CHUNKS = 32;

  /** The quantiles of so many rows give a set its share with a standard error below 0.15 points. */
  private static final double QUANTILE_ROWS = 100_000;

  final TableInput input;
  final SourceSpec spec;
  final TableOptions options;
  final TableFormat format;

  /** Null if the schema is to be inferred. */
  final DataSchema known;

  final HoldOutColumn heldBy;
  final int target;

  /** The column of {@link #heldBy}; −1 for none. */
  final int keys;

  /** The column of sample weights; −1 for none. */
  final int weights;

  final IntPredicate isUsed;
  private final long expectedRows;

  /**
   * @param known the schema under which the table is read; null if one is to be inferred
   */
  public ChunkedTable(TableInput input, SourceSpec spec, DataSchema known) {
    this.input = input;
    this.spec = spec;
    this.known = known;
    heldBy = HoldOutColumn.parse(spec.option("holdout-by"));
    options = TableOptions.of(spec.excluding(heldBy.name()));
    format = MappedCells.formatOf(input, options, known);
    IntPredicate isFeature;
    if (known == null) {
      target = TableColumns.target(format, options, name());
      Set<Integer> without = Set.copyOf(format.columnsOf(options.without(), name()));
      isFeature = column -> !without.contains(column);
    } else {
      ColumnMatch match = ColumnMatch.of(name(), format, options, known);
      target = match.requireTarget(name(), format, known);
      isFeature =
          match.encoders().stream().map(ColumnEncoder::column).collect(Collectors.toSet())
              ::contains;
    }
    keys =
        heldBy.name().isEmpty() ? -1 : OptionColumns.ofSplit(name(), format, target, heldBy.name());
    weights =
        options.sampleWeights().isEmpty()
            ? -1
            : OptionColumns.ofWeights(name(), format, target, options.sampleWeights());
    isUsed = isFeature.or(column -> column == target || column == keys || column == weights);
    input.numberSlicesApart();
    expectedRows = input.expectedRows() > input.slices() ? input.expectedRows() : countRows();
  }

  private long countRows() {
    long[] rows = {0};
    input.read(
        format,
        input.allRows(column -> false, options.numbers(format)),
        block -> {
          rows[0] += block.rows();
          LoadProgress.report(0, 0);
        });
    return rows[0];
  }

  /** Returns this validation file with the training file's column of weights, if it has that. */
  public ChunkedTable weightedBy(String column) {
    return SampleWeights.areIn(name -> OptionColumns.has(format, name), column)
        ? new ChunkedTable(input, spec.with("sample-weights", column), known)
        : this;
  }

  public String name() {
    return input.name();
  }

  public long expectedRows() {
    return expectedRows;
  }

  public int columns() {
    return format.columns();
  }

  /** Returns the number of runs of consecutive part files or row groups; 1 for a text file. */
  public int chunks() {
    return Math.min(MAX_CHUNKS, input.slices());
  }

  /**
   * Decides where the table is cut. With {@code holdout-by}, that takes a pass over two columns.
   */
  public SplitPoints splitPoints(long seed) {
    StratifiedHoldOut sets =
        new StratifiedHoldOut(
            name(), seed, spec.option("validation").isEmpty(), spec.option("test").isEmpty());
    if (keys < 0) {
      return SplitPoints.random(sets);
    }
    List<String> cells = new ArrayList<>();
    for (int chunk = 0; chunk < chunks(); chunk++) {
      read(
          chunk,
          line ->
              RandomStream.named(seed, "quantiles", line).nextDouble()
                  < QUANTILE_ROWS / expectedRows,
          column -> column == target || column == keys,
          block -> surelyLabelled(block).column(keys),
          (block, column) ->
              IntStream.range(0, column.codes().length)
                  .mapToObj(column::textInRow)
                  .forEach(cells::add));
    }
    return heldBy.points(cells, sets, spec);
  }

  /**
   * Returns the source with the options that select the features. Unlike a group, a time is one.
   */
  SourceSpec features(SplitKey key) {
    if (!key.isTime()) {
      return spec.excluding(heldBy.name());
    }
    return keys > target && options.target().isEmpty()
        ? spec.with("target", Integer.toString(target + 1))
        : spec;
  }

  /** Tests the index of a row, before the classes are known. */
  IntPredicate hasTarget(ColumnBlock block) {
    return targetIsNot(NumberText::isMissing, block);
  }

  /** Also leaves out targets such as "-", which may yet turn out to be missing. */
  ColumnBlock surelyLabelled(ColumnBlock block) {
    return block.select(targetIsNot(NumberText::isMissingNumber, block));
  }

  private IntPredicate targetIsNot(Predicate<String> isMarker, ColumnBlock block) {
    Column cells = block.column(target);
    boolean[] isPresent = new boolean[cells.entries()];
    for (int entry = Column.EMPTY + 1; entry < isPresent.length; entry++) {
      isPresent[entry] =
          format.hasOwnMissingMark() || !cells.isText(entry) || !isMarker.test(cells.text(entry));
    }
    return row -> isPresent[cells.codes()[row]];
  }

  /** The rows of a block that have a target, with their {@link CompactRows}. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Encoded(ColumnBlock block, float[] stored, double[] targets) {}

  /** Returns a function that any thread may call. */
  Function<ColumnBlock, Encoded> encoding(DataSchema schema) {
    List<String> names = IntStream.range(0, format.columns()).mapToObj(format::nameOf).toList();
    NumberText numbers = options.numbers(format);
    List<ColumnEncoder> encoders =
        known != null
            ? ColumnMatch.of(name(), format, options, schema).encoders()
            : schema.columns().stream()
                .map(column ->
                    ColumnEncoder.of(
                        names.indexOf(column.name()), column, numbers, options.reading()))
                .toList();
    Labels labels = Labels.known(name(), format.describe(target), schema.target(), numbers);
    CompactRows rows = new CompactRows(schema);
    return all -> {
      double[] ofAll = labels.of(all.column(target), all.lines(), true);
      ColumnBlock block = all.select(row -> !Double.isNaN(ofAll[row]));
      double[] targets =
          block.rows() == all.rows()
              ? ofAll
              : Arrays.stream(ofAll).filter(value -> !Double.isNaN(value)).toArray();
      return new Encoded(
          block, rows.store(ColumnEncoder.encode(name(), encoders, block, targets)), targets);
    };
  }

  /** Reads one chunk; see {@link TableInput#read}. */
  <T> void read(
      int chunk,
      LongPredicate lines,
      IntPredicate columns,
      Function<ColumnBlock, T> work,
      BiConsumer<ColumnBlock, T> sink) {
    LongAdder rows = new LongAdder();
    LongPredicate counted =
        line -> {
          rows.increment();
          return lines.test(line);
        };
    Selection selection =
        new Selection(
            firstSlice(chunk), firstSlice(chunk + 1), counted, columns, options.numbers(format));
    try {
      input.read(
          format,
          selection,
          work,
          sink.andThen((block, result) ->
              LoadProgress.report(expectedRows * chunk / chunks() + rows.sum(), expectedRows)));
    } catch (DataException error) {
      throw input.withOwnRows(error);
    }
  }

  private int firstSlice(int chunk) {
    return chunk * input.slices() / chunks();
  }
}
