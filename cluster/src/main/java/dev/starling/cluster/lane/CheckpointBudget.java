package dev.starling.cluster.lane;

/**
 * Bounds the time that a lane's automatic checkpoints take. A checkpoint costs its copy on the
 * lane, and its write on another thread, which may take the lane's core. Used by one thread.
 */
final class CheckpointBudget {
  /** Leaves room below 2 % for a checkpoint that takes longer than the one before. */
  static final double SHARE = 0.015;

  /**
   * A younger run has the budget of this age, so that a short {@code checkpoint.interval} holds.
   */
  private static final long MIN_ELAPSED_NS = 50_000_000_000L;

  private long spentNs;
  private long lastCopyNs;
  private boolean owesWrite;

  void charge(long copyNs) {
    spentNs += copyNs;
    lastCopyNs = copyNs;
    owesWrite = true;
  }

  /**
   * Returns whether a checkpoint like the last one stays within the budget.
   *
   * @param elapsedNs the time for which the lane has trained
   * @param writeNs the duration of the latest write
   */
  boolean allowsAnother(long elapsedNs, long writeNs) {
    // The write of the last copy may not have ended, so it is charged as late as possible.
    long owedNs = owesWrite ? writeNs : 0;
    if (spentNs + owedNs + lastCopyNs + writeNs > SHARE * Math.max(elapsedNs, MIN_ELAPSED_NS)) {
      return false;
    }
    spentNs += owedNs;
    owesWrite = false;
    return true;
  }
}
