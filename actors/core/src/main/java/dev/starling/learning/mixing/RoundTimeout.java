package dev.starling.learning.mixing;

/**
 * For how long a learner in rounds waits before it asks again: twice as long each time that nothing
 * comes, and then as long as usual. That grows when something came twice, since the link was only
 * slow and would carry all twice; where frames are lost it stays short. Little by little it is less
 * again. Used by one thread.
 */
public final class RoundTimeout {
  private static final long SHORTEST_NS = 50_000_000;

  private final long longestNs;
  private long usualNs = SHORTEST_NS;
  private long timeoutNs = SHORTEST_NS;
  private long heardNs;

  /** How long it was at the end of the last exchange in which somebody was asked again; else 0. */
  private long reachedNs;

  public RoundTimeout(long longestNs) {
    this.longestNs = Math.max(SHORTEST_NS, longestNs);
  }

  /** The wait begins, or somebody has been heard. */
  public void hear(long nowNs) {
    heardNs = nowNs;
  }

  /** Some of what is waited for came, so that the next loss is another one. */
  public void hearNext(long nowNs) {
    heardNs = nowNs;
    timeoutNs = usualNs;
  }

  /** Whether nothing has come for long enough; the next wait then begins, and is longer. */
  public boolean endsWait(long nowNs) {
    if (nowNs - heardNs < timeoutNs) {
      return false;
    }
    timeoutNs = Math.min(2 * timeoutNs, longestNs);
    reachedNs = timeoutNs;
    heardNs = nowNs;
    return true;
  }

  /** Something came that was there already: perhaps it was asked for again too soon. */
  public void hearAgain() {
    usualNs = Math.max(usualNs, reachedNs);
    timeoutNs = Math.max(timeoutNs, usualNs);
    reachedNs = 0;
  }

  /** An exchange has been made. */
  public void ease() {
    usualNs = Math.max(SHORTEST_NS, usualNs - usualNs / 8);
    timeoutNs = usualNs;
  }

  /** When to look again. */
  public long nextNs(long nowNs) {
    return nowNs + timeoutNs;
  }
}
