package dev.starling.ops.training;

import java.util.concurrent.TimeUnit;

/**
 * Spaces the saves of a simulation's {@link LatestModels}, so that they take at most 2 % of its
 * time. A save is expected to last as long as the previous one. Times are real, and count from the
 * start of the simulation. Used by one thread.
 */
final class SaveBudget {
  /** A short run pays nothing, and the first save, whose cost is unknown, may take a second. */
  private static final long FIRST_NS = TimeUnit.SECONDS.toNanos(50);

  private static final long MIN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  /** Aims at 1 %, because a disk may take much longer than it did the last time. */
  private static final int RUN_TIME_PER_SAVE_TIME = 100;

  private long dueNs = FIRST_NS;

  boolean isDue(long nowNs) {
    return nowNs >= dueNs;
  }

  /** Returns whether a save may take in more models without delaying the next one. */
  boolean allowsMore(long begunNs, long nowNs) {
    return (nowNs - begunNs) * RUN_TIME_PER_SAVE_TIME < MIN_INTERVAL_NS;
  }

  void onSaved(long begunNs, long nowNs) {
    dueNs = nowNs + Math.max(MIN_INTERVAL_NS, (nowNs - begunNs) * RUN_TIME_PER_SAVE_TIME);
  }
}
