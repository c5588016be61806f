package dev.starling.sim;

import dev.starling.data.Fnv;
import dev.starling.learning.mixing.FirstDraws;

/**
 * A hash of a run's events: which learner woke, why and when, who pushed which version to whom, and
 * which frames arrived. Times, peers and versions are computed with integers and {@link
 * StrictMath}, so a seed gives the same hash on every JDK and machine. Models are excluded, because
 * their last bits depend on the BLAS kernel. Mixes 64-bit words by multiplication and shift, in the
 * manner of FNV-1a. Used by one thread.
 */
public final class TraceHash {
  private long hash = Fnv.OFFSET_BASIS;

  public void add(long word) {
    hash = FirstDraws.fold(hash, word);
  }

  /** Returns the order-dependent hash of all words so far. */
  public long value() {
    return hash;
  }
}
