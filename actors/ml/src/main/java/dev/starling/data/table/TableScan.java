package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.LoadProgress;
import dev.starling.data.SourceSpec;
import dev.starling.data.preprocessing.RobustScaling;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.sample.DataSetBuilder;
import dev.starling.data.sample.RowLottery;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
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
  private static final int ROWS_PER_REPORT = 4096;

  private final TableInput input;
  private final SourceSpec spec;
  private final TableOptions options;
  private final TableFormat format;
  private final int target;
  private final long expectedRows;
  private final RowLottery lottery;

  /**
   * The merged surveys of all chunks.
   *
   * @param sample a bounded sample of each set, with the schema of the whole table
   * @param rowsOfSets the samples in each set; estimated if some rows have no target
   * @param rowsOfClasses the samples of each class in all sets
   */
  public record Summary(DataSplit sample, List<Long> rowsOfSets, List<Long> rowsOfClasses) {}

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
    expectedRows = input.expectedRows() > input.slices() ? input.expectedRows() : countRows();
    double sampleRows =
        Math.max(
            MIN_SAMPLE_ROWS, Math.min(MAX_SAMPLE_ROWS, (double) SAMPLE_CELLS / format.columns()));
    lottery = new RowLottery(seed, sampleRows / expectedRows);
  }

  private long countRows() {
    long[] rows = {0};
    input.forEachRow(format, row -> LoadProgress.report(rows[0]++, 0), header -> {});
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
    Set<Integer> without = Set.copyOf(format.columnsOf(options.without(), name()));
    return new ScanSurvey(
        new TableSurvey(name(), format, options, target),
        format.columns(),
        lottery,
        column -> column != target && without.contains(column));
  }

  /** Reads one chunk, and returns its statistics and sampled rows. */
  public byte[] survey(int chunk) {
    ScanSurvey survey = newSurvey();
    TotalRows totals = new TotalRows(format, options);
    forEachRow(
        chunk,
        line -> true,
        row -> {
          totals.add(row);
          survey.add(row);
        });
    Set<Long> lines = totals.lines(new ArrayList<>());
    if (!lines.isEmpty()) {
      throw new TotalsException(
          "%s: row %d is a total of other rows, which a sharded table cannot drop; delete it, or use --set data.sharded=off"
              .formatted(name(), Collections.min(lines)));
    }
    return survey.toBytes();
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
            new RowBuffer(Long.MAX_VALUE),
            Set.of(),
            row -> row)) {
      NumberText numbers = training.numbers();
      all.forEachSampled(
          row -> {
            if (lottery.setOf(row.line()) == StratifiedHoldOut.TRAIN) {
              training.buffer().add(row.parseNumbers(numbers));
            }
          });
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
    NumberText numbers = training.numbers();
    DataSplit sample =
        sampleOf(
            schema, action -> all.forEachSampled(row -> action.accept(row.parseNumbers(numbers))));
    notes.addAll(SplitWarnings.ofColumns(sample));
    return new Summary(
        new DataSplit(sample.train(), sample.validation(), sample.test(), schema, notes),
        IntStream.range(0, RowLottery.SETS)
            .mapToObj(set -> Math.round((double) all.rows(set) * kept / targets.rows()))
            .toList(),
        Arrays.stream(ofClasses).boxed().toList());
  }

  /** Reads the same sample as {@link #infer} returns, from the files. */
  public DataSplit readSample(DataSchema schema) {
    return sampleOf(
        schema,
        action ->
            IntStream.range(0, chunks())
                .forEach(chunk -> forEachRow(chunk, lottery::isSampled, action)));
  }

  private DataSplit sampleOf(DataSchema schema, Consumer<Consumer<Row>> rows) {
    List<DataSetBuilder> sets =
        Stream.of(" train", " validation", " test")
            .map(set -> new DataSetBuilder(name() + set, schema, 0))
            .toList();
    rows.accept(encoding(schema, line -> sets.get(lottery.setOf(line))));
    return new DataSplit(sets.get(0).build(), sets.get(1).build(), sets.get(2).build(), schema);
  }

  /**
   * Passes the samples of one chunk to their sinks.
   *
   * @param sinks maps a row's line to its sink, or to null if the row is to be skipped
   */
  public void read(int chunk, DataSchema schema, LongFunction<SampleFile.Sink> sinks) {
    forEachRow(chunk, line -> sinks.apply(line) != null, encoding(schema, sinks));
  }

  private Consumer<Row> encoding(DataSchema schema, LongFunction<SampleFile.Sink> sinks) {
    List<String> names = IntStream.range(0, format.columns()).mapToObj(format::nameOf).toList();
    NumberText numbers = options.numbers(format);
    RowEncoder encoder =
        new RowEncoder(
            name(),
            schema.columns().stream()
                .map(
                    column ->
                        ColumnEncoder.of(
                            names.indexOf(column.name()), column, numbers, options.reading()))
                .toList());
    Labels labels = Labels.known(name(), format.describe(target), schema.target(), numbers);
    return row -> {
      char[] text = row.chars(target);
      // Among numeric classes, a marker such as "-" is a missing target.
      boolean isMarker =
          NumberText.isMissingNumber(text, row.start(target), row.end(target))
              && !labels.classes().contains(row.cell(target));
      double value =
          isMarker ? Double.NaN : labels.of(text, row.start(target), row.end(target), row.line());
      if (!Double.isNaN(value)) {
        sinks.apply(row.line()).accept(encoder.encode(row), value);
      }
    };
  }

  private void forEachRow(int chunk, LongPredicate wanted, Consumer<Row> action) {
    NumberText numbers = options.numbers(format);
    long[] rows = {expectedRows * chunk / chunks()};
    LongPredicate counted =
        line -> {
          if (++rows[0] % ROWS_PER_REPORT == 0) {
            LoadProgress.report(rows[0], expectedRows);
          }
          return wanted.test(line);
        };
    try {
      for (int slice = firstSlice(chunk); slice < firstSlice(chunk + 1); slice++) {
        input.forEachRow(format, slice, counted, row -> action.accept(row.parseNumbers(numbers)));
      }
    } catch (DataException error) {
      throw input.withOwnRows(error);
    }
  }

  private int firstSlice(int chunk) {
    return chunk * input.slices() / chunks();
  }
}
