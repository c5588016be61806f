package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.RowLayout;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.RowLottery;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.sample.SplitPoints;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Streams the sets of a table that no machine holds as a whole. Each machine reads only the rows
 * that it needs, under the schema that a {@link ScanSurvey} has found. Thread-safe.
 */
public final class TableScan {
  private static final int MIN_SAMPLE_ROWS = 500;
  private static final int MAX_SAMPLE_ROWS = 10_000;
  private static final int SAMPLE_CELLS = 400_000;

  private final ChunkedTable table;
  private final RowLottery lottery;

  /** Chooses where rows go. Any thread may ask, but only the reading thread uses a sink. */
  public interface Router {
    /** Returns null if the row is to be skipped. */
    CompactRows.Sink sinkOf(long line, int set);
  }

  public TableScan(ChunkedTable table, long seed, SplitPoints points) {
    this.table = table;
    double sampleRows =
        Math.max(
            MIN_SAMPLE_ROWS, Math.min(MAX_SAMPLE_ROWS, (double) SAMPLE_CELLS / table.columns()));
    double share = sampleRows / table.expectedRows();
    lottery =
        new RowLottery(
            seed,
            points,
            share,
            table.options.reading().has(ReadingRule.LARGER_VALIDATION_SAMPLE) ? 2 * share : share);
  }

  public ChunkedTable table() {
    return table;
  }

  public String name() {
    return table.name();
  }

  public RowLottery lottery() {
    return lottery;
  }

  /** Returns the set of each row, which is arbitrary for a row without a key. */
  byte[] setsOf(ColumnBlock block) {
    byte[] sets = new byte[block.rows()];
    SampleBlock.Values keys = lottery.drawsSets() ? null : keysOf(block);
    for (int row = 0; row < sets.length; row++) {
      sets[row] =
          keys == null ? lottery.setOf(block.lines()[row]) : lottery.points().setOf(keys.get(row));
    }
    return sets;
  }

  private SampleBlock.Values keysOf(ColumnBlock block) {
    Column cells = block.column(table.keys);
    return new SampleBlock.Values(
        cells.codes(), lottery.points().key().of(cells, lottery.seed(), table.options.reading()));
  }

  /** Refuses samples that lack a valid group, time or weight. */
  void requireKeysAndWeights(ColumnBlock samples) {
    weightsOf(samples);
    SampleBlock.Values keys = lottery.drawsSets() ? null : keysOf(samples);
    for (int row = 0; keys != null && row < samples.rows(); row++) {
      if (Double.isNaN(keys.get(row))) {
        throw table.heldBy.invalid(
            lottery.points().key(), name(), samples.column(table.keys).textInRow(row));
      }
    }
  }

  private double[] weightsOf(ColumnBlock samples) {
    return table.weights < 0
        ? null
        : SampleWeights.of(samples.column(table.weights), samples.lines(), name());
  }

  /** Passes the samples of all chunks to their sinks. */
  public void read(DataSchema schema, Router router) {
    IntStream.range(0, table.chunks()).forEach(chunk -> read(chunk, schema, router));
  }

  /** Passes the samples of one chunk to their sinks. */
  public void read(int chunk, DataSchema schema, Router router) {
    Function<ColumnBlock, Runnable> delivery = delivery(schema, router);
    table.read(
        chunk,
        line -> mayBeWanted(line, router),
        table.isUsed,
        delivery,
        (block, rows) -> rows.run());
  }

  /** Passes on the rows of {@link ScanSurvey.Result#sample}, without reading the files. */
  public void read(List<byte[]> sample, DataSchema schema, Router router) {
    try {
      sample.stream()
          .map(ColumnBlock::fromBytes)
          .map(delivery(schema, router))
          .forEach(Runnable::run);
    } catch (DataException error) {
      throw table.input.withOwnRows(error);
    }
  }

  private boolean mayBeWanted(long line, Router router) {
    if (lottery.drawsSets()) {
      return router.sinkOf(line, lottery.setOf(line)) != null;
    }
    for (int set = 0; set < RowLottery.SETS; set++) {
      if (lottery.points().shareOf(set) > 0 && router.sinkOf(line, set) != null) {
        return true;
      }
    }
    return false;
  }

  /** Returns a function that encodes a block, and whose result delivers the rows. */
  private Function<ColumnBlock, Runnable> delivery(DataSchema schema, Router router) {
    int width = RowLayout.compact(schema).values();
    return table
        .encoding(schema)
        .andThen(rows -> {
          byte[] sets = setsOf(rows.block());
          double[] weights = weightsOf(rows.block());
          return () -> {
            for (int row = 0; row < sets.length; row++) {
              CompactRows.Sink sink = router.sinkOf(rows.block().lines()[row], sets[row]);
              if (sink != null) {
                boolean isWeighted = weights != null && sets[row] != StratifiedHoldOut.TEST;
                sink.accept(
                    rows.stored(),
                    row * width,
                    rows.targets()[row],
                    isWeighted ? weights[row] : Double.NaN);
              }
            }
          };
        });
  }
}
