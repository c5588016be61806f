package dev.starling.data;

import java.util.concurrent.CancellationException;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;

/**
 * Observes and cancels the loading of data. Readers find the observer through their thread, because
 * a rule of the configuration may start the loading. Thread-safe.
 */
public final class LoadProgress {
  private static final ThreadLocal<LoadProgress> CURRENT = new ThreadLocal<>();

  private final DoubleConsumer listener;
  private volatile double share;
  private volatile boolean isActive;
  private volatile boolean isCancelled;

  public LoadProgress() {
    this(any -> {});
  }

  /**
   * @param listener receives each new {@link #share} on the loading thread
   */
  public LoadProgress(DoubleConsumer listener) {
    this.listener = listener;
  }

  /** Runs {@code loading} on this thread under this observer. Calls must not overlap. */
  public <T> T during(Supplier<T> loading) {
    CURRENT.set(this);
    share = 0;
    isActive = true;
    try {
      return loading.get();
    } finally {
      isActive = false;
      CURRENT.remove();
    }
  }

  /**
   * Reports to the calling thread's observer, if there is one.
   *
   * @param total the expected work, in the unit of {@code done}; 0 if it is unknown
   * @throws CancellationException if the observer has been cancelled
   */
  public static void report(long done, long total) {
    LoadProgress progress = CURRENT.get();
    if (progress != null) {
      if (progress.isCancelled) {
        throw new CancellationException("loading was stopped");
      }
      progress.share = total == 0 ? 0 : Math.min(1, (double) done / total);
      progress.listener.accept(progress.share);
    }
  }

  /** Returns the completed fraction of the current pass over the data; 0 if it is unknown. */
  public double share() {
    return share;
  }

  public boolean isActive() {
    return isActive;
  }

  /** Makes this and any later loading end at its next report. */
  public void cancel() {
    isCancelled = true;
  }
}
