package dev.starling.sim;

/**
 * A hash of a run's events: which learner woke, why and when, who pushed which version to whom, and
 * which frames arrived. Times, peers and versions are computed with integers and {@link
 * StrictMath}, so a seed gives the same hash on every JDK and machine. Models are excluded, because
 * their last bits depend on the BLAS kernel. Mixes 64-bit words by multiplication and shift, in the
 * manner of FNV-1a. Used by one thread.
 */
public final class TraceHash {
  private static final long OFFSET_BASIS = 0xCBF29CE484222325L;
  private static final long PRIME = 0x9E3779B97F4A7C15L;

  private long hash = OFFSET_BASIS;

  public void add(long word) {
    long mixed = (hash ^ word) * PRIME;
    hash = mixed ^ (mixed >>> 32);
  }

  /** Returns the order-dependent hash of all words so far. */
  public long value() {
    return hash;
  }
}
