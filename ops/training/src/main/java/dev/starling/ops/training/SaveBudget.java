package dev.starling.ops.training;

import java.util.concurrent.TimeUnit;

/**
 * Spaces the saves of a simulation's {@link LatestModels}, so that they take at most 2 % of its
 * time. Times are real, and count from the start of the simulation. Used by one thread.
 */
final class SaveBudget {
  /** A short run pays nothing. */
  private static final long FIRST_NS = TimeUnit.SECONDS.toNanos(50);

  private static final long MIN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  /** Aims at 1 %, because a disk may take much longer than it did the last time. */
  private static final int RUN_TIME_PER_SAVE_TIME = 100;

  /** 20 MB/s, as on a busy machine; it stands in for the cost until a save has been measured. */
  private static final long UNMEASURED_NS_PER_BYTE = 50;

  private long dueNs = FIRST_NS;
  private long spentNs;

  /** Delays the first save as far as a model of this size needs. */
  void expect(long modelBytes) {
    dueNs = Math.max(FIRST_NS, modelBytes * UNMEASURED_NS_PER_BYTE * RUN_TIME_PER_SAVE_TIME);
  }

  boolean isDue(long nowNs) {
    return nowNs >= dueNs;
  }

  /** Returns whether the save in progress may take in one more model. */
  boolean allowsMore(long begunNs, long nowNs) {
    return (spentNs + nowNs - begunNs) * RUN_TIME_PER_SAVE_TIME < nowNs;
  }

  void onSaved(long begunNs, long nowNs) {
    long costNs = nowNs - begunNs;
    spentNs += costNs;
    // The next save is expected to cost as much, and may use the room up to 2 %.
    dueNs = Math.max(nowNs + MIN_INTERVAL_NS, (spentNs + costNs / 2) * RUN_TIME_PER_SAVE_TIME);
  }
}
