package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Regroups blocks into chunks of whole batches. BLAS may round a row differently at another place
 * in its batch, and the predictions must not depend on where the blocks end. Used by one thread.
 */
final class Chunker {
  private final int batchRows;
  private final int maxRows;
  private final Consumer<RowChunk> sink;
  private final List<RowChunk.Slice> pending = new ArrayList<>();
  private int pendingRows;

  /**
   * @param maxRows the size of the largest chunk, unless a batch is larger
   */
  Chunker(int batchRows, int maxRows, Consumer<RowChunk> sink) {
    this.batchRows = batchRows;
    this.maxRows = Math.max(batchRows, maxRows);
    this.sink = sink;
  }

  /** Passes on all complete batches at once, because the next block of a pipe may take long. */
  void add(Block block) {
    int size = block.rows().size();
    int first = 0;
    while (pendingRows + size - first >= batchRows) {
      int rows = Math.min(maxRows, pendingRows + size - first) / batchRows * batchRows;
      int count = rows - pendingRows;
      pending.add(new RowChunk.Slice(block, first, count));
      first += count;
      flush();
    }
    if (first < size) {
      pending.add(new RowChunk.Slice(block, first, size - first));
      pendingRows += size - first;
    }
  }

  /** Passes on the remaining rows, if there are any. */
  void flush() {
    if (!pending.isEmpty()) {
      RowChunk chunk = new RowChunk(List.copyOf(pending));
      pending.clear();
      pendingRows = 0;
      sink.accept(chunk);
    }
  }
}
