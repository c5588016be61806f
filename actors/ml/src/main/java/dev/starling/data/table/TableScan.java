package dev.starling.data.table;

import dev.starling.change.Change;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.LoadProgress;
import dev.starling.data.SourceSpec;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.preprocessing.RobustScaling;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.sample.DataSetBuilder;
import dev.starling.data.sample.RowLottery;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.block.BlockStore;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.TableColumns;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSurvey;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.table.survey.TotalRows;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Streams a table that no machine holds as a whole. Machines {@link #survey} its chunks, one of
 * them merges the surveys with {@link #infer}, and each then reads only the rows that it needs.
 * Skipped rows are not parsed. Thread-safe.
 */
public final class TableScan {
  /** Independent of the number of machines, so that merged moments have the same rounding. */
  private static final int MAX_CHUNKS = 32;

  private static final int MIN_SAMPLE_ROWS = 500;
  private static final int MAX_SAMPLE_ROWS = 10_000;
  private static final int SAMPLE_CELLS = 400_000;

  private final TableInput input;
  private final SourceSpec spec;
  private final TableOptions options;
  private final TableFormat format;
  private final int target;
  private final IntPredicate isUsed;
  private final long expectedRows;
  private final RowLottery lottery;

  /**
   * The merged surveys of all chunks.
   *
   * @param sample a bounded sample of each set, with the schema of the whole table
   * @param rowsOfSets the samples in each set; estimated if some rows have no target
   * @param rowsOfClasses the samples of each class in all sets
   * @param rowsOfFeatures the training samples in which each one-hot feature is 1
   */
  public record Summary(
      DataSplit sample, List<Long> rowsOfSets, List<Long> rowsOfClasses, int[] rowsOfFeatures) {}

  /** The table has rows of totals, which only a reading of the whole table can drop. */
  public static final class TotalsException extends DataException {
    private static final long serialVersionUID = 1L;

    TotalsException(String message) {
      super(message);
    }
  }

  public TableScan(TableInput input, SourceSpec spec, long seed) {
    this.input = input;
    this.spec = spec;
    options = TableOptions.of(spec);
    format = input.format(options, null);
    target = TableColumns.target(format, options, input.name());
    input.numberSlicesApart();
    Set<Integer> without = Set.copyOf(format.columnsOf(options.without(), input.name()));
    isUsed = column -> column == target || !without.contains(column);
    expectedRows = input.expectedRows() > input.slices() ? input.expectedRows() : countRows();
    double sampleRows =
        Math.max(
            MIN_SAMPLE_ROWS, Math.min(MAX_SAMPLE_ROWS, (double) SAMPLE_CELLS / format.columns()));
    double share = sampleRows / expectedRows;
    lottery =
        new RowLottery(
            seed,
            share,
            options.reading().has(Change.LARGER_VALIDATION_SAMPLE) ? 2 * share : share);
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

  public long expectedRows() {
    return expectedRows;
  }

  public String name() {
    return input.name();
  }

  /** Returns the approximate number of rows times columns. */
  public long cells() {
    return expectedRows * format.columns();
  }

  /** Returns the number of runs of consecutive part files or row groups; 1 for a text file. */
  public int chunks() {
    return Math.min(MAX_CHUNKS, input.slices());
  }

  public RowLottery lottery() {
    return lottery;
  }

  private ScanSurvey newSurvey() {
    return new ScanSurvey(
        new TableSurvey(name(), format, options, target),
        format.columns(),
        lottery,
        isUsed.negate());
  }

  /** Reads one chunk, and returns its statistics and sampled rows. */
  public byte[] survey(int chunk) {
    ScanSurvey survey = newSurvey();
    TotalRows totals = new TotalRows(format, options);
    readChunk(
        chunk,
        line -> true,
        this::hasTarget,
        (block, hasTarget) -> {
          totals.add(block);
          survey.add(block, hasTarget);
        });
    Set<Long> lines = totals.lines(new ArrayList<>());
    if (!lines.isEmpty()) {
      throw new TotalsException(
          "%s: row %d is a total of other rows, which a sharded table cannot drop; delete it, or use --set data.sharded=off"
              .formatted(name(), Collections.min(lines)));
    }
    return survey.toBytes();
  }

  private IntPredicate hasTarget(ColumnBlock block) {
    Column cells = block.column(target);
    return row -> {
      int entry = cells.codes()[row];
      return entry != Column.EMPTY
          && (format.hasOwnMissingMark()
              || !cells.isText(entry)
              || !NumberText.isMissing(cells.text(entry)));
    };
  }

  /**
   * Merges the surveys of all chunks, given in their order, by the rules for a table that is read
   * whole.
   */
  public Summary infer(Consumer<Consumer<byte[]>> surveys) {
    ScanSurvey all = newSurvey();
    surveys.accept(all::merge);
    try (Table training =
        new Table(
            input,
            format,
            options,
            format.warnings(),
            null,
            new BlockStore(Long.MAX_VALUE),
            Set.of(),
            block -> block)) {
      all.sampled()
          .map(
              block ->
                  block.select(row -> lottery.setOf(block.lines()[row]) == StratifiedHoldOut.TRAIN))
          .forEach(block -> training.store().add(block.toBytes()));
      return summarise(all, training);
    } catch (DataException error) {
      throw input.withOwnRows(error);
    }
  }

  private Summary summarise(ScanSurvey all, Table training) {
    List<String> notes = new ArrayList<>();
    TableSamples samples = TableFile.infer(training, all.cells(), spec, notes);
    DataSchema schema =
        SampleReader.fit(
            samples,
            Scaling.isEnabled(spec, true),
            fitted -> all.standardized(fitted, samples.encoders(), target));
    ColumnSurvey targets = all.cells().column(target);
    long[] ofClasses = samples.labels().counts();
    long kept =
        schema.target().isNumber()
            ? targets.rows() - targets.missingUnlessCategorical()
            : Arrays.stream(ofClasses).sum();
    TableFile.noteMissingValues(
        training, all.cells(), samples.encoders(), targets.rows() - kept, notes);
    notes.addAll(RobustScaling.notes(schema));
    notes.replaceAll(input::withOwnRows);
    DataSplit sample =
        sampleOf(
            schema, sinks -> all.sampled().map(encoding(schema, sinks)).forEach(Runnable::run));
    notes.addAll(SplitWarnings.ofColumns(sample));
    return new Summary(
        new DataSplit(sample.train(), sample.validation(), sample.test(), schema, notes),
        IntStream.range(0, RowLottery.SETS)
            .mapToObj(set -> Math.round((double) all.rows(set) * kept / targets.rows()))
            .toList(),
        Arrays.stream(ofClasses).boxed().toList(),
        all.rowsOfFeatures(samples.encoders()));
  }

  /** Reads the same sample as {@link #infer} returns, from the files. */
  public DataSplit readSample(DataSchema schema) {
    return sampleOf(
        schema, sinks -> read(schema, line -> lottery.isSampled(line) ? sinks.apply(line) : null));
  }

  private DataSplit sampleOf(DataSchema schema, Consumer<LongFunction<CompactRows.Sink>> rows) {
    List<DataSetBuilder> sets =
        Stream.of(" train", " validation", " test")
            .map(set -> new DataSetBuilder(name() + set, schema, 0))
            .toList();
    rows.accept(line -> sets.get(lottery.setOf(line)));
    return new DataSplit(sets.get(0).build(), sets.get(1).build(), sets.get(2).build(), schema);
  }

  /**
   * Passes the samples of one chunk to their sinks.
   *
   * @param sinks maps a row's line to its sink, or to null if the row is to be skipped. Any thread
   *     may ask, but only the calling thread uses a sink.
   */
  public void read(int chunk, DataSchema schema, LongFunction<CompactRows.Sink> sinks) {
    readChunk(
        chunk,
        line -> sinks.apply(line) != null,
        encoding(schema, sinks),
        (block, delivery) -> delivery.run());
  }

  /** Passes the samples of all chunks to their sinks. */
  public void read(DataSchema schema, LongFunction<CompactRows.Sink> sinks) {
    IntStream.range(0, chunks()).forEach(chunk -> read(chunk, schema, sinks));
  }

  /** Returns a function that encodes a block, and whose result delivers the rows. */
  private Function<ColumnBlock, Runnable> encoding(
      DataSchema schema, LongFunction<CompactRows.Sink> sinks) {
    List<String> names = IntStream.range(0, format.columns()).mapToObj(format::nameOf).toList();
    NumberText numbers = options.numbers(format);
    List<ColumnEncoder> encoders =
        schema.columns().stream()
            .map(
                column ->
                    ColumnEncoder.of(
                        names.indexOf(column.name()), column, numbers, options.reading()))
            .toList();
    Labels labels = Labels.known(name(), format.describe(target), schema.target(), numbers);
    CompactRows rows = new CompactRows(schema);
    return all -> {
      double[] ofAll = labels.of(all.column(target), all.lines(), true);
      ColumnBlock block = all.select(row -> !Double.isNaN(ofAll[row]));
      double[] targets = Arrays.stream(ofAll).filter(value -> !Double.isNaN(value)).toArray();
      float[] stored = rows.store(ColumnEncoder.encode(name(), encoders, block, targets));
      return () -> {
        for (int row = 0; row < targets.length; row++) {
          sinks
              .apply(block.lines()[row])
              .accept(stored, row * rows.layout().values(), targets[row]);
        }
      };
    };
  }

  private <T> void readChunk(
      int chunk,
      LongPredicate wanted,
      Function<ColumnBlock, T> work,
      BiConsumer<ColumnBlock, T> sink) {
    LongAdder rows = new LongAdder();
    LongPredicate counted =
        line -> {
          rows.increment();
          return wanted.test(line);
        };
    Selection selection =
        new Selection(
            firstSlice(chunk), firstSlice(chunk + 1), counted, isUsed, options.numbers(format));
    try {
      input.read(
          format,
          selection,
          work,
          sink.andThen(
              (block, result) ->
                  LoadProgress.report(expectedRows * chunk / chunks() + rows.sum(), expectedRows)));
    } catch (DataException error) {
      throw input.withOwnRows(error);
    }
  }

  private int firstSlice(int chunk) {
    return chunk * input.slices() / chunks();
  }
}
