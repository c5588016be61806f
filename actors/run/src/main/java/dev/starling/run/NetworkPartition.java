package dev.starling.run;

import dev.starling.keys.Keys;
import java.util.BitSet;

/**
 * An interval in which no frame passes between a set of learners and the rest. Frames sent before
 * the interval still arrive. Immutable.
 *
 * @param fromSeconds start in run time, at least 0
 * @param untilSeconds exclusive end, after {@code fromSeconds}
 * @param inside the learners on one side
 */
public record NetworkPartition(double fromSeconds, double untilSeconds, BitSet inside) {
  public NetworkPartition {
    if (!(fromSeconds >= 0 && untilSeconds <= Keys.MAX_SIMULATED_SECONDS)) {
      throw new IllegalArgumentException(
          "a network partition must lie between 0 and %s s, was %s to %s"
              .formatted(Keys.MAX_SIMULATED_SECONDS, fromSeconds, untilSeconds));
    }
    if (untilSeconds <= fromSeconds) {
      throw new IllegalArgumentException(
          "network.partition.until must be later than %s s, at which it begins, was %s"
              .formatted(fromSeconds, untilSeconds));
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
