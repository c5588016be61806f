package dev.starling.data.table;

import dev.starling.data.Bytes;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.preprocessing.RobustScaling;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.sample.RowLottery;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.sample.SplitWarnings;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.block.BlockStore;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.format.Note;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSummary;
import dev.starling.data.table.survey.ColumnSurvey;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.table.survey.TotalRows;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The mergeable result of reading chunks of a table: the evidence for the column types, the moments
 * of the training rows, and the sampled rows. Under a known schema, the cells are validated
 * instead. Used by one thread.
 */
public final class ScanSurvey {
  private final TableScan scan;
  private final ChunkedTable table;
  private final SourceSpec features;

  /** Null under a known schema. */
  private final TableSurvey cells;

  private final Moments trainingWeights = new Moments();
  private final long[] rowsOfSets = new long[RowLottery.SETS];

  /** The rows that have a target. */
  private final long[] samplesOfSets = new long[RowLottery.SETS];

  /** The training samples of each class of a known schema. */
  private final long[] samplesOfClasses;

  private final List<byte[]> sample = new ArrayList<>();

  /**
   * The merged surveys of all chunks.
   *
   * @param sample the blocks of the sampled rows
   * @param rowsOfSets the samples in each set; estimated if a marker such as "-" is a missing
   *     target
   * @param rowsOfClasses the samples of each class, from which class weights follow
   * @param rowsOfFeatures the training samples in which each one-hot feature is 1; empty under a
   *     known schema
   * @param meanWeight the mean sample weight of the training set; 0 without weights
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Result(
      DataSchema schema,
      List<String> notes,
      List<byte[]> sample,
      List<Long> rowsOfSets,
      List<Long> rowsOfClasses,
      int[] rowsOfFeatures,
      double meanWeight) {}

  /** The table has rows of totals, which only a reading of the whole table can drop. */
  public static final class TotalsException extends DataException {
    private static final long serialVersionUID = 1L;

    TotalsException(String message) {
      super(message);
    }
  }

  public ScanSurvey(TableScan scan) {
    this.scan = scan;
    table = scan.table();
    features = table.features(scan.lottery().points().key());
    boolean infers = table.known == null;
    cells =
        infers
            ? new TableSurvey(
                table.name(),
                table.expectedRows() / table.chunks(),
                table.format,
                TableOptions.of(features),
                table.target)
            : null;

    samplesOfClasses = new long[infers ? 0 : table.known.target().classes().size()];
  }

  /** Adds the rows of a chunk, and returns this survey. */
  public ScanSurvey read(int chunk) {
    TotalRows totals = new TotalRows(table.format, table.options);
    List<DataException> invalid = new ArrayList<>();
    Function<ColumnBlock, ChunkedTable.Encoded> encoding =
        cells == null ? table.encoding(table.known) : null;
    table.read(
        chunk,
        line -> true,
        table.isUsed,
        block -> {
          try {
            return prepare(block, encoding);
          } catch (DataException mayBeOfTotal) {
            return (Runnable) () -> invalid.add(mayBeOfTotal);
          }
        },
        (block, adding) -> {
          totals.add(block);
          if (invalid.isEmpty()) {
            adding.run();
          }
        });
    Set<Long> lines = totals.lines(new ArrayList<>());
    if (!lines.isEmpty()) {
      throw new TotalsException(
          "%s: row %d is a total of other rows, which a sharded table cannot drop; delete it, or use --set data.sharded=off"
              .formatted(table.name(), Collections.min(lines)));
    }
    if (!invalid.isEmpty()) {
      throw table.input.withOwnRows(invalid.get(0));
    }
    return this;
  }

  /** Validates a block on any thread, and returns the action that adds it. */
  private Runnable prepare(
      ColumnBlock block, Function<ColumnBlock, ChunkedTable.Encoded> encoding) {
    if (cells != null) {
      scan.requireKeysAndWeights(table.surelyLabelled(block));
      byte[] sets = scan.setsOf(block);
      return () -> addCells(block, sets);
    }
    ChunkedTable.Encoded rows = encoding.apply(block);
    scan.requireKeysAndWeights(rows.block());
    byte[] sets = scan.setsOf(rows.block());
    return () -> {
      byte[] isTraining = addRows(rows.block(), sets, row -> true);
      for (int row = 0; samplesOfClasses.length > 0 && row < sets.length; row++) {
        samplesOfClasses[(int) rows.targets()[row]] += isTraining[row];
      }
    };
  }

  private void addCells(ColumnBlock block, byte[] sets) {
    cells.add(block, addRows(block, sets, table.hasTarget(block)));
    cells.addMoments(
        block, ColumnBlock.indices(sets.length, row -> sets[row] == StratifiedHoldOut.TRAIN));
  }

  /** Returns 1 for each training sample, and 0 for other rows. */
  private static byte[] isTraining(byte[] sets, IntPredicate hasTarget) {
    byte[] flags = new byte[sets.length];
    for (int row = 0; row < sets.length; row++) {
      flags[row] = (byte) (sets[row] == StratifiedHoldOut.TRAIN && hasTarget.test(row) ? 1 : 0);
    }
    return flags;
  }

  /** Counts and samples the rows, and returns {@link #isTraining}. */
  private byte[] addRows(ColumnBlock block, byte[] sets, IntPredicate hasTarget) {
    byte[] isTraining = isTraining(sets, hasTarget);
    for (int row = 0; row < sets.length; row++) {
      rowsOfSets[sets[row]]++;
      samplesOfSets[sets[row]] += hasTarget.test(row) ? 1 : 0;
    }
    if (table.weights >= 0) {
      Column weights = block.column(table.weights);
      for (int row : ColumnBlock.indices(sets.length, i -> isTraining[i] == 1)) {
        trainingWeights.add(weights.numberOrBoolean(weights.codes()[row]));
      }
    }
    ColumnBlock sampled =
        block.select(row -> scan.lottery().isSampled(block.lines()[row], sets[row]));
    if (sampled.rows() > 0) {
      sample.add(
          sampled
              .withColumns(
                  i -> table.isUsed.test(i) ? sampled.column(i) : Column.empty(sampled.rows()))
              .toBytes());
    }
    return isTraining;
  }

  private List<long[]> counters() {
    return List.of(rowsOfSets, samplesOfSets, samplesOfClasses);
  }

  public byte[] toBytes() {
    return Bytes.of(this::write);
  }

  private void write(DataOutput out) throws IOException {
    if (cells != null) {
      cells.requireWholeRows().write(out);
    }
    trainingWeights.write(out);
    for (long[] counter : counters()) {
      for (long rows : counter) {
        out.writeLong(rows);
      }
    }
    for (byte[] block : sample) {
      Bytes.writeArray(out, block);
    }
  }

  /** Adds the {@link #toBytes} of the next chunk. */
  public void merge(byte[] chunk) {
    ByteBuffer in = ByteBuffer.wrap(chunk);
    if (cells != null) {
      cells.merge(in);
    }
    trainingWeights.merge(in);
    counters().forEach(counter -> Arrays.setAll(counter, i -> counter[i] + in.getLong()));
    while (in.hasRemaining()) {
      sample.add(Bytes.readArray(in));
    }
  }

  /** Ends the survey. An unknown schema is inferred by the rules for a table that is read whole. */
  public Result result() {
    if (cells == null) {
      return result(
          table.known,
          Note.lines(Note.warnings(table.format.notes())),
          Arrays.stream(samplesOfSets),
          samplesOfClasses,
          new int[0]);
    }
    if (cells.restartUndercounted()) {
      recount();
    }
    try (Table training =
        new Table(
            table.input,
            table.format,
            table.options,
            table.format.notes(),
            null,
            new BlockStore(Long.MAX_VALUE),
            Set.of(),
            block -> block)) {
      for (byte[] bytes : sample) {
        ColumnBlock block = ColumnBlock.fromBytes(bytes);
        byte[] sets = scan.setsOf(block);
        training.store().add(block.select(row -> sets[row] == StratifiedHoldOut.TRAIN));
      }
      return infer(training);
    } catch (DataException error) {
      throw table.input.withOwnRows(error);
    }
  }

  /** Reads the table once more, since no chunk alone knows whether its numbers are categories. */
  private void recount() {
    for (int chunk = 0; chunk < table.chunks(); chunk++) {
      table.read(
          chunk,
          line -> true,
          table.isUsed,
          block -> isTraining(scan.setsOf(block), table.hasTarget(block)),
          cells::add);
    }
  }

  private Result result(
      DataSchema schema,
      List<String> notes,
      LongStream ofSets,
      long[] ofClasses,
      int[] ofFeatures) {
    if (table.weights >= 0 && samplesOfSets[StratifiedHoldOut.TRAIN] > 0) {
      SampleWeights.requirePositive(table.name(), trainingWeights.mean());
    }
    return new Result(
        schema,
        notes,
        sample,
        ofSets.boxed().toList(),
        Arrays.stream(ofClasses).boxed().toList(),
        ofFeatures,
        trainingWeights.mean());
  }

  private Result infer(Table training) {
    boolean countsBySet = table.options.reading().has(ReadingRule.SHARDED_HOLD_OUT);
    List<String> notes = new ArrayList<>();
    TableSamples ofAll = TableFile.infer(training, cells, features, notes);
    List<ColumnSummary> summaries =
        ofAll.encoders().stream()
            .map(encoder -> cells.column(encoder.column()).training())
            .toList();
    TableSamples samples =
        countsBySet
            ? ofAll.withCategories(
                columns -> columns.forEach((i, own) -> own.add(summaries.get(i))), notes)
            : ofAll;
    ColumnSurvey targets = cells.column(table.target);
    DataSchema schema =
        SampleReader.fit(
            samples,
            Scaling.isEnabled(features, true),
            fitted -> standardized(fitted, summaries, targets.training()));
    long[] ofClasses = samples.labels().counts(targets.texts()::count);
    long kept =
        schema.target().isNumber()
            ? targets.rows() - targets.missingUnlessCategorical()
            : Arrays.stream(ofClasses).sum();
    TableFile.noteMissingValues(training, cells, samples.encoders(), targets.rows() - kept, notes);
    if (table.keys >= 0) {
      notes.add(table.heldBy.note(scan.lottery().points().key().isTime(), true));
    }
    notes.addAll(RobustScaling.notes(schema));
    notes.replaceAll(table.input::withOwnRows);
    if (countsBySet) {
      ofClasses = samples.labels().counts(targets.texts()::trainingCount);
      notes.addAll(SplitWarnings.ofTrainingClasses(schema.target().classes(), ofClasses));
    }
    long[] ofSets = countsBySet ? samplesOfSets : rowsOfSets;
    long counted = Arrays.stream(ofSets).sum();
    return result(
        schema,
        notes,
        Arrays.stream(ofSets).map(rows -> Math.round((double) rows * kept / counted)),
        ofClasses,
        rowsOfFeatures(samples.encoders(), summaries));
  }

  /**
   * Returns for each one-hot feature the training samples in which it is 1, and 0 for other
   * features.
   */
  private int[] rowsOfFeatures(List<ColumnEncoder> encoders, List<ColumnSummary> summaries) {
    return IntStream.range(0, encoders.size())
        .mapToObj(i -> rowsOfFeatures(encoders.get(i), summaries.get(i)))
        .flatMapToLong(Arrays::stream)
        .mapToInt(rows -> (int) Math.min(Integer.MAX_VALUE, rows))
        .toArray();
  }

  private long[] rowsOfFeatures(ColumnEncoder encoder, ColumnSummary training) {
    long[] rows = new long[encoder.features()];
    if (encoder.categories() != null) {
      Map<String, Long> counts = training.categories().counts();
      counts.put(FeatureColumn.MISSING, training.missing());
      counts.keySet().removeIf(text -> encoder.indexOf(text) < 0);
      counts.forEach((text, count) -> rows[encoder.indexOf(text)] += count);
    }
    if (encoder.isPooled()) {
      rows[rows.length - 1] = samplesOfSets[StratifiedHoldOut.TRAIN] - Arrays.stream(rows).sum();
    }
    return rows;
  }

  /**
   * Returns {@code schema} with the mean and deviation of all training rows for each numeric
   * column.
   */
  private static DataSchema standardized(
      DataSchema schema, List<ColumnSummary> columns, ColumnSummary target) {
    return schema.rescaled(
        i ->
            schema.columns().get(i).isTime()
                ? schema.columns().get(i).scales().get(0)
                : columns.get(i).moments().scale(),
        target.moments().scale());
  }
}
