package dev.starling.sim;

import dev.starling.keys.Keys;
import java.util.BitSet;

/**
 * For a time, no frame passes between the learners in a set and those outside of it; within each
 * side all goes on. What left before it began arrives. Immutable.
 *
 * @param fromSeconds of run time, from 0
 * @param untilSeconds of run time, later than {@code fromSeconds}
 * @param inside learners of one side
 */
public record NetworkPartition(double fromSeconds, double untilSeconds, BitSet inside) {
  /** Checks the interval and copies the set. */
  public NetworkPartition {
    if (!(fromSeconds >= 0 && untilSeconds <= Keys.MAX_SIMULATED_SECONDS)) {
      throw new IllegalArgumentException(
          "a network partition must lie between 0 and %s s, was %s to %s"
              .formatted(Keys.MAX_SIMULATED_SECONDS, fromSeconds, untilSeconds));
    }
    if (untilSeconds <= fromSeconds) {
      throw new IllegalArgumentException(
          "network.partition.until must be later than "
              + fromSeconds
              + " s, at which it begins, was "
              + untilSeconds);
    }
    inside = (BitSet) inside.clone();
  }

  @Override
  public BitSet inside() {
    return (BitSet) inside.clone();
  }

  boolean separates(int source, int target, long nowNs) {
    return nowNs >= VirtualTime.nanos(fromSeconds)
        && nowNs < VirtualTime.nanos(untilSeconds)
        && inside.get(source) != inside.get(target);
  }
}
