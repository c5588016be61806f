package dev.starling.group;

/**
 * A token bucket that limits the time that a trainer's hook and its node spend on gossip. Work is
 * admitted while the balance is not negative, and charged afterwards. Used by one thread.
 */
final class ProcessorBudget {
  /** The share of the elapsed time that gossip may take. */
  static final double SHARE = 0.1;

  /** The savings of one second. */
  private static final double MAX_BALANCE_NS = SHARE * 1e9;

  /** A process that was suspended in the middle of its work must not stop gossiping for long. */
  private static final double MAX_DEBT_NS = 10 * MAX_BALANCE_NS;

  private double balanceNs = MAX_BALANCE_NS;

  void onElapsed(long elapsedNs) {
    balanceNs = Math.min(MAX_BALANCE_NS, balanceNs + SHARE * (double) elapsedNs);
  }

  void charge(long spentNs) {
    balanceNs = Math.max(-MAX_DEBT_NS, balanceNs - (double) spentNs);
  }

  boolean hasCredit() {
    return balanceNs >= 0;
  }
}
