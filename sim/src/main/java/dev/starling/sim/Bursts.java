package dev.starling.sim;

import dev.starling.keys.Keys;
import java.util.List;

/**
 * Machines that do not run all the time, because they share cores or have a quota. The learners are
 * dealt to them in equal blocks; within each period the machines begin one after the other, evenly
 * apart. While one stands still its learners neither step nor gossip. What comes for them is mixed
 * at once, which ends as if it had waited in a log that never fills. Immutable.
 *
 * @param shares of each period for which each machine runs, in (0, 1]
 * @param periodSeconds above 0
 */
public record Bursts(List<Double> shares, double periodSeconds) {
  /** One machine that always runs. */
  public static final Bursts NONE = new Bursts(List.of(1.0), 0.1);

  /** Checks the numbers. */
  public Bursts {
    shares = List.copyOf(shares);
    Keys.BURSTS.require(shares);
    Keys.BURST_PERIOD.require(periodSeconds);
  }

  /** Whether any machine ever stands still. */
  boolean hasPauses() {
    return shares.stream().anyMatch(share -> share < 1);
  }

  /** The first time from {@code dueNs} on at which the machine of {@code learner} runs. */
  long runsAtNs(int learner, int learners, long dueNs) {
    int machine = (int) ((long) learner * shares.size() / learners);
    long periodNs = Math.max(1, VirtualTime.nanos(periodSeconds));
    long sinceNs = Math.floorMod(dueNs - periodNs / shares.size() * machine, periodNs);
    boolean runs = sinceNs < shares.get(machine) * periodNs;
    return runs ? dueNs : Math.max(dueNs, dueNs - sinceNs + periodNs);
  }
}
