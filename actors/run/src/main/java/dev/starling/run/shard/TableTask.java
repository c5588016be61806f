package dev.starling.run.shard;

import dev.starling.data.DataException;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.HeldOutData;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.ScanSurvey;
import dev.starling.data.table.TableScan;
import dev.starling.model.ColumnEmbedding;
import dev.starling.run.local.OwnSummary;
import dev.starling.saved.DataPlan;
import java.nio.file.Path;
import java.util.List;

/**
 * Work on a table: on a sharded one, which any machine with its files can do, or on a node's own.
 */
public record TableTask(SourceSpec source, long seed, TablePlan plan, Work work) {
  /** The kinds of work. */
  public sealed interface Work {}

  /** Returns the {@link ScanSurvey} of a chunk of the training file. */
  public record Survey() implements Work {}

  /** Returns the {@link TestPredictions} for a chunk of the file with the test set. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Predict(String model, List<ColumnEmbedding> embeddings, float[] theta)
      implements Work {}

  /** Keeps the sample that the surveys have drawn. Without blocks, only verifies the files. */
  public record KeepSample(List<byte[]> blocks) implements Work {}

  /**
   * Summarizes the node's own table. The task's source is the held-out table.
   *
   * @param columns has the schema under which the node reads its table
   */
  public record SummarizeOwn(OwnSummary summary, DataPlan columns) implements Work {}

  /**
   * Does the work on one chunk, and returns at least one byte; blocks.
   *
   * @param folder the node's data directory; may be null
   */
  public byte[] execute(int chunk, Path folder) {
    if (work instanceof SummarizeOwn own) {
      if (folder == null) {
        throw new DataException("this node has no data of its own: start it with --data DIR");
      }
      return own.summary()
          .of(
              folder,
              HeldOutData.open(
                  DataSource.in(folder, source), seed, own.columns().schema().orElseThrow()));
    }
    if (work instanceof KeepSample sample) {
      plan.open(DataSource.in(folder, source), seed)
          .offerSample(sample.blocks().isEmpty() ? null : sample.blocks());
      return new byte[1];
    }
    return work instanceof Predict model
        ? TestPredictions.ofChunk(model, plan, scan(folder), chunk)
        : new ScanSurvey(scan(folder)).read(chunk).toBytes();
  }

  TableScan scan(Path folder) {
    ShardedTable table = plan.open(DataSource.in(folder, source), seed);
    return work instanceof Predict
        ? table.scanOf(StratifiedHoldOut.TEST, plan.points(), plan.schema())
        : table.scan(plan.points());
  }

  /** Returns the task for a copy of the files. */
  public TableTask withSource(SourceSpec copy) {
    return new TableTask(copy, seed, plan, work);
  }
}
