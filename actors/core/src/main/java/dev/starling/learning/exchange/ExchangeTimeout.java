package dev.starling.learning.exchange;

import dev.starling.learning.mixing.RoundTripEstimator;
import dev.starling.learning.settings.GossipSettings;

/**
 * The timeout for one kind of reply in an exchange: either fixed, or measured by a {@link
 * RoundTripEstimator}. A measured timeout doubles with each expiry after the first {@value
 * #LINEAR_RETRIES}, which on a lossy link rarely mean that it is too short. The backoff stays until
 * the next valid sample (Karn's rule). Used by one thread.
 */
final class ExchangeTimeout {
  static final int LINEAR_RETRIES = 6;

  /** The initial timeout of RFC 6298. */
  private static final long INITIAL_NS = 1_000_000_000;

  private final long fixedNs;
  private final RoundTripEstimator roundTrips = new RoundTripEstimator();
  private int expiries;

  /**
   * @param fixedNs the timeout, or {@link GossipSettings#MEASURED}
   */
  ExchangeTimeout(long fixedNs) {
    this.fixedNs = fixedNs;
  }

  /** Adds the round trip of a message that was sent exactly once, and ends the backoff. */
  void sample(long roundTripNs) {
    roundTrips.sample(roundTripNs);
    expiries = 0;
  }

  /** Records that no reply came in time. */
  void expire() {
    if (timeoutNs() < RoundTripEstimator.MAX_NS) {
      expiries++;
    }
  }

  long timeoutNs() {
    if (fixedNs != GossipSettings.MEASURED) {
      return fixedNs;
    }
    int doublings = roundTrips.hasSample() ? Math.max(0, expiries - LINEAR_RETRIES) : expiries;
    long backedOffNs = roundTrips.timeoutNs(INITIAL_NS) << doublings;
    return Math.min(backedOffNs, RoundTripEstimator.MAX_NS);
  }
}
