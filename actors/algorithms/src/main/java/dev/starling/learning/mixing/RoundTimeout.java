package dev.starling.learning.mixing;

/**
 * An adaptive retransmission timeout with exponential backoff. The timeout doubles each time it
 * expires, and returns to its base value on progress. The base value is either fixed or comes from
 * a {@link RoundTripEstimator}. It grows when a duplicate arrives, because the link was merely slow
 * and would otherwise carry everything twice, and decays again gradually.
 *
 * <p>A measured timeout expires {@value #LINEAR_RETRIES} times before it starts to double, as for
 * thin streams in Linux TCP. A learner in rounds mostly waits for a peer that is itself waiting, so
 * immediate backoff would multiply the cost of a loss at each hop, and a repeated request is short.
 * Used by one thread.
 */
public final class RoundTimeout {
  /** The base value before the first round trip has been measured. */
  public static final long INITIAL_NS = 50_000_000;

  static final int LINEAR_RETRIES = 6;
  private static final int LONGEST_BOUND_TIMEOUTS = 4;

  private final long initialNs;
  private final long longestNs;
  private final boolean isMeasured;
  private final RoundTripEstimator roundTrips = new RoundTripEstimator();

  /** The base value that duplicates have called for. */
  private long raisedNs;

  private long timeoutNs;
  private long heardNs;
  private long boundNs;

  /** Expiries since the last progress. */
  private int expiries;

  /** The base value that a duplicate would call for; 0 once one has accounted for it. */
  private long reachedNs;

  private RoundTimeout(long initialNs, long longestNs, boolean isMeasured) {
    this.initialNs = initialNs;
    this.longestNs = Math.max(initialNs, longestNs);
    this.isMeasured = isMeasured;
    timeoutNs = initialNs;
  }

  /** Returns a timeout that backs off from {@code baseNs} up to {@code longestNs}. */
  public static RoundTimeout fixed(long baseNs, long longestNs) {
    return new RoundTimeout(baseNs, longestNs, false);
  }

  /**
   * Returns a timeout that follows the round trips.
   *
   * @param longestNs limits the timeout. On a slower link the sender must ignore requests that
   *     arrive within {@link #roundTripNs()} of its reply.
   */
  public static RoundTimeout measured(long longestNs) {
    return new RoundTimeout(INITIAL_NS, longestNs, true);
  }

  public boolean isMeasured() {
    return isMeasured;
  }

  /** Adds the round trip of a message that was sent exactly once. A fixed timeout ignores it. */
  public void sample(long roundTripNs) {
    if (isMeasured) {
      roundTrips.sample(roundTripNs);
    }
  }

  /**
   * Adds the time from the first copy of a repeated message to its reply, which bounds the round
   * trip from above. Without it, a link so slow that every message is repeated would never be
   * measured. The bound is limited to {@value #LONGEST_BOUND_TIMEOUTS} of the longest timeouts:
   * after a run of losses it is far above the round trip, and every later loss would cost as long.
   */
  public void bound(long elapsedNs) {
    if (isMeasured) {
      boundNs = Math.min(boundNs == 0 ? LONGEST_BOUND_TIMEOUTS * longestNs : boundNs, elapsedNs);
    }
  }

  /** Returns the smoothed round trip; before the first sample its lowest bound, or else 0. */
  public long roundTripNs() {
    return roundTrips.hasSample() ? roundTrips.smoothedNs() : boundNs;
  }

  /** Restarts the timer, at the start of a wait or on hearing from a peer. */
  public void hear(long nowNs) {
    heardNs = nowNs;
  }

  /** Restarts the timer and resets the backoff: expected data arrived, so any next loss is new. */
  public void onProgress(long nowNs) {
    heardNs = nowNs;
    resetBackoff();
  }

  /** Whether the timeout has expired. If so, backs off and restarts the timer. */
  public boolean endsWait(long nowNs) {
    if (nowNs - heardNs < timeoutNs) {
      return false;
    }
    reachedNs = Math.min(2 * timeoutNs, longestNs);
    if (!roundTrips.hasSample() || ++expiries > LINEAR_RETRIES) {
      timeoutNs = reachedNs;
    }
    heardNs = nowNs;
    return true;
  }

  /** Raises the base timeout after a duplicate, which suggests a premature retransmission. */
  public void onDuplicate() {
    raisedNs = Math.max(raisedNs, reachedNs);
    timeoutNs = Math.max(timeoutNs, baseNs());
    reachedNs = 0;
  }

  /** Decays the base timeout after a completed exchange. */
  public void decay() {
    raisedNs -= raisedNs / 8;
    resetBackoff();
  }

  /** Returns the time one timeout from now. */
  public long nextNs(long nowNs) {
    return nowNs + timeoutNs;
  }

  /** Returns the time at which the running timer expires. */
  public long deadlineNs() {
    return heardNs + timeoutNs;
  }

  private void resetBackoff() {
    expiries = 0;
    timeoutNs = baseNs();
  }

  private long baseNs() {
    return Math.min(longestNs, Math.max(raisedNs, roundTrips.timeoutNs(initialNs)));
  }
}
