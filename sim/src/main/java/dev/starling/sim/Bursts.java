package dev.starling.sim;

import dev.starling.keys.Keys;
import dev.starling.run.VirtualTime;
import java.util.List;

/**
 * Simulates machines that run only part of the time, because they share cores or have a CPU quota.
 * Learners are assigned to machines in equal blocks, and the machines start at evenly spaced
 * offsets within each period. The learners of a paused machine neither step nor gossip. Frames for
 * them are mixed at once, which has the same result as an unbounded receive buffer. Immutable.
 *
 * @param shares per machine, the fraction of each period in which it runs, in (0, 1]
 * @param periodSeconds above 0
 */
public record Bursts(List<Double> shares, double periodSeconds) {
  /** One machine that always runs. */
  public static final Bursts NONE = new Bursts(List.of(1.0), 0.1);

  public Bursts {
    shares = List.copyOf(shares);
    Keys.BURSTS.require(shares);
    Keys.BURST_PERIOD.require(periodSeconds);
  }

  /** Returns whether any machine ever pauses. */
  public boolean hasPauses() {
    return shares.stream().anyMatch(share -> share < 1);
  }

  /** Returns the first time from {@code dueNs} on at which the machine of {@code learner} runs. */
  long runsAtNs(int learner, int learners, long dueNs) {
    int machine = (int) ((long) learner * shares.size() / learners);
    long periodNs = Math.max(1, VirtualTime.nanos(periodSeconds));
    long sinceNs = Math.floorMod(dueNs - periodNs / shares.size() * machine, periodNs);
    boolean runs = sinceNs < shares.get(machine) * periodNs;
    return runs ? dueNs : Math.max(dueNs, dueNs - sinceNs + periodNs);
  }
}
