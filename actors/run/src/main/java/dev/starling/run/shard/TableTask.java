package dev.starling.run.shard;

import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.TableScan;
import dev.starling.model.ColumnEmbedding;
import java.nio.file.Path;
import java.util.List;

/**
 * Work on the chunks of a sharded table, which any machine with its files can do: a survey, or the
 * predictions of a model for the test rows.
 *
 * @param plan has only the digest for a survey
 * @param model "" for a survey
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record TableTask(
    String source,
    long seed,
    TablePlan plan,
    String model,
    List<ColumnEmbedding> embeddings,
    float[] theta) {
  static TableTask survey(String source, long seed, String digest) {

    return new TableTask(source, seed, TablePlan.ofDigest(digest), "", List.of(), new float[0]);
  }

  /**
   * Does the work on one chunk; blocks.
   *
   * @param folder the node's data directory; may be null
   */
  public byte[] execute(int chunk, Path folder) {
    TableScan scan = ShardedTable.open(source, seed, folder).requireDigest(plan.digest()).scan();
    return model.isEmpty() ? scan.survey(chunk) : TestPredictions.ofChunk(this, scan, chunk);
  }
}
