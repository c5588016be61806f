package dev.starling.learning.mixing;

/**
 * An adaptive retransmission timeout with exponential backoff. The timeout doubles each time it
 * expires, and returns to its base value on progress. The base value grows when a duplicate
 * arrives, because the link was merely slow and would otherwise carry everything twice; it stays
 * short when frames are really lost, and it decays gradually. Used by one thread.
 */
public final class RoundTimeout {
  private static final long SHORTEST_NS = 50_000_000;

  private final long longestNs;
  private long baseNs = SHORTEST_NS;
  private long timeoutNs = SHORTEST_NS;
  private long heardNs;

  /** The timeout reached at the last retransmission; 0 once a duplicate has accounted for it. */
  private long reachedNs;

  public RoundTimeout(long longestNs) {
    this.longestNs = Math.max(SHORTEST_NS, longestNs);
  }

  /** Restarts the timer, at the start of a wait or on hearing from a peer. */
  public void hear(long nowNs) {
    heardNs = nowNs;
  }

  /** Restarts the timer and resets the backoff: expected data arrived, so any next loss is new. */
  public void hearNext(long nowNs) {
    heardNs = nowNs;
    timeoutNs = baseNs;
  }

  /** Whether the timeout has expired. If so, doubles it and restarts the timer. */
  public boolean endsWait(long nowNs) {
    if (nowNs - heardNs < timeoutNs) {
      return false;
    }
    timeoutNs = Math.min(2 * timeoutNs, longestNs);
    reachedNs = timeoutNs;
    heardNs = nowNs;
    return true;
  }

  /** Raises the base timeout after a duplicate, which suggests a premature retransmission. */
  public void hearAgain() {
    baseNs = Math.max(baseNs, reachedNs);
    timeoutNs = Math.max(timeoutNs, baseNs);
    reachedNs = 0;
  }

  /** Decays the base timeout after a completed exchange. */
  public void ease() {
    baseNs = Math.max(SHORTEST_NS, baseNs - baseNs / 8);
    timeoutNs = baseNs;
  }

  /** Returns the time of the next timeout check. */
  public long nextNs(long nowNs) {
    return nowNs + timeoutNs;
  }
}
