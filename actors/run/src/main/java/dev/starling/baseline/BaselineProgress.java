package dev.starling.baseline;

import java.util.concurrent.CancellationException;
import java.util.function.DoubleConsumer;

/**
 * Progress counter, in per-sample gradients, and cancellation flag, shared by all baseline threads.
 * Thread-safe.
 */
public final class BaselineProgress {
  private static final int REPORTS = 100;

  private final long total;
  private final DoubleConsumer listener;
  private volatile boolean cancelled;
  private long done;
  private long reports;

  /**
   * @param total number of per-sample gradients in the whole computation
   * @param listener receives the fraction computed, on the worker threads, one at a time and at
   *     most 100 times; an exception from it fails the computation
   */
  public BaselineProgress(long total, DoubleConsumer listener) {
    this.total = total;
    this.listener = listener;
  }

  /**
   * Records completed work.
   *
   * @throws CancellationException if the computation has been cancelled
   */
  synchronized void add(long gradients) {
    if (cancelled) {
      throw new CancellationException("the baselines were cancelled");
    }
    done += gradients;
    long due = total == 0 ? REPORTS : (long) ((double) done / total * REPORTS);
    if (due > reports) {
      reports = due;
      listener.accept(Math.min(1, (double) done / total));
    }
  }

  void cancel() {
    cancelled = true;
  }
}
