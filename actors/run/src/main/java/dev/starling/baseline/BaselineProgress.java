package dev.starling.baseline;

import java.util.concurrent.CancellationException;

/**
 * Progress counter, in per-sample gradients, and cancellation flag, shared by all baseline threads.
 * Thread-safe.
 */
public final class BaselineProgress {
  private static final int REPORTS = 100;

  private final long total;
  private final ProgressListener listener;
  private volatile boolean cancelled;
  private long done;
  private long reports;

  /**
   * @param total number of per-sample gradients in the whole computation
   */
  public BaselineProgress(long total, ProgressListener listener) {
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
      listener.onProgress(Math.min(1, (double) done / total));
    }
  }

  void cancel() {
    cancelled = true;
  }
}
