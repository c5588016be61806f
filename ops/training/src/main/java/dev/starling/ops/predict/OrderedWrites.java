package dev.starling.ops.predict;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Encodes chunks on a pool of threads, and writes each as soon as all earlier ones are written.
 * Nothing is written after a failure. Used by one thread.
 */
final class OrderedWrites implements AutoCloseable {
  private final int maxPending;
  private final ExecutorService pool;
  private final Deque<CompletableFuture<Void>> pending = new ArrayDeque<>();
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

  OrderedWrites(int threads) {
    maxPending = 2 * threads;
    pool = Executors.newFixedThreadPool(threads, work -> new Thread(work, "starling-predict"));
  }

  /**
   * Adds a chunk, and waits while too many are unwritten.
   *
   * @throws CompletionException with the failure of an earlier chunk
   */
  void submit(Supplier<PredictionWriter.Encoded> encoding) {
    while (!pending.isEmpty() && (pending.size() >= maxPending || pending.peek().isDone())) {
      pending.remove().join();
    }
    last =
        last.thenAcceptBoth(
            CompletableFuture.supplyAsync(encoding, pool), (earlier, rows) -> write(rows));
    pending.add(last);
  }

  private static void write(PredictionWriter.Encoded rows) {
    try {
      rows.write();
    } catch (IOException fault) {
      throw new CompletionException(fault);
    }
  }

  /**
   * Waits for all chunks, also after a failure, so that their models can be freed.
   *
   * @throws CompletionException with the first failure
   */
  @Override
  public void close() {
    pool.shutdown();
    Throwable failure = last.handle((done, fault) -> fault).join();
    if (failure != null) {
      // A new exception, because one that submit has thrown cannot suppress itself.
      throw new CompletionException(failure.getCause());
    }
  }
}
