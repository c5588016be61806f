package dev.starling.api;

import dev.starling.ops.predict.Predictor;
import dev.starling.saved.SavedModel;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Keeps a model's predictors between calls, because building one costs far more than predicting a
 * row. They hold native memory or a Python process, so idle ones are closed within a second.
 * Thread-safe.
 */
final class PredictorPool {
  private final SavedModel saved;
  private final Queue<Predictor> idle = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isClosingScheduled = new AtomicBoolean();

  PredictorPool(SavedModel saved) {
    this.saved = saved;
  }

  /** Lends a predictor to {@code use}. One that has failed is not used again. */
  <T> T apply(Function<Predictor, T> use) {
    Predictor predictor =
        Objects.requireNonNullElseGet(
            idle.poll(), () -> new Predictor(saved.description(), saved.theta()));
    T result;
    try {
      result = use.apply(predictor);
    } catch (RuntimeException fault) {
      predictor.close();
      throw fault;
    }
    idle.add(predictor);
    if (isClosingScheduled.compareAndSet(false, true)) {
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::closeIdle);
    }
    return result;
  }

  private void closeIdle() {
    isClosingScheduled.set(false);
    for (Predictor each = idle.poll(); each != null; each = idle.poll()) {
      each.close();
    }
  }
}
