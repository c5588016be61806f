package dev.starling.cluster.reporter;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs tasks on another executor one at a time and in submission order, even after a failure. A
 * task may block while a media driver is unresponsive, and the latest placement must take effect
 * last. Tasks are submitted by one thread.
 */
final class SerialExecutor {
  private final Executor executor;
  private CompletionStage<?> last = CompletableFuture.completedFuture(null);

  SerialExecutor(Executor executor) {
    this.executor = executor;
  }

  <T> CompletionStage<T> run(Supplier<T> task) {
    CompletionStage<T> next = last.handleAsync((done, fault) -> task.get(), executor);
    last = next;
    return next;
  }
}
