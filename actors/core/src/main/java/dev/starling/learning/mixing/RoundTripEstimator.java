package dev.starling.learning.mixing;

/**
 * Derives a retransmission timeout from measured round trips, as TCP does (RFC 6298):
 *
 * <pre>
 *  RTTVAR ← ¾·RTTVAR + ¼·|SRTT − R|      SRTT ← ⅞·SRTT + ⅛·R      RTO = SRTT + max(G, 4·RTTVAR)
 * </pre>
 *
 * <p>The caller must not sample a message that was sent twice, because the reply may belong to
 * either copy (Karn's rule). Deviations: the minimum is {@value #MIN_NS} ns instead of 1 s, because
 * round trips in a cluster take less than a millisecond, and one estimate covers all peers. The
 * state is not saved. Used by one thread.
 */
public final class RoundTripEstimator {
  /** Exceeds the usual delay with which a busy lane turns to a message. */
  static final long MIN_NS = 10_000_000;

  public static final long MAX_NS = 60_000_000_000L;

  /** G: the margin that remains when round trips do not vary. */
  static final long GRANULARITY_NS = 5_000_000;

  private boolean hasSample;
  private long smoothedNs;
  private long variationNs;

  /** Adds the round trip R of a message that was sent exactly once. */
  public void sample(long roundTripNs) {
    if (hasSample) {
      variationNs += (Math.abs(smoothedNs - roundTripNs) - variationNs) / 4;
      smoothedNs += (roundTripNs - smoothedNs) / 8;
    } else {
      hasSample = true;
      variationNs = roundTripNs / 2;
      smoothedNs = roundTripNs;
    }
  }

  public boolean hasSample() {
    return hasSample;
  }

  /** Returns SRTT; 0 before the first sample. */
  public long smoothedNs() {
    return smoothedNs;
  }

  /** Returns RTO without backoff, or {@code initialNs} before the first sample. */
  public long timeoutNs(long initialNs) {
    long timeoutNs = smoothedNs + Math.max(GRANULARITY_NS, 4 * variationNs);
    return hasSample ? Math.max(MIN_NS, Math.min(timeoutNs, MAX_NS)) : initialNs;
  }
}
