package dev.starling.sim.staleness;

/**
 * Simulator state of all learners: their version vectors and when each last received a model. Times
 * are stored as integer ticks, 2^30 per run. Not thread-safe.
 */
final class Population {
  private static final double TICKS = 1 << 30;

  private final VersionMatrix versions;
  private final int[] receivedAt;
  private final double ticksPerUnit;
  private final boolean births;

  /**
   * @param duration length of the whole run, in time units
   */
  Population(VersionMatrix versions, double duration) {
    this.versions = versions;
    births = versions.hasBirths();
    receivedAt = new int[versions.learners()];
    ticksPerUnit = TICKS / duration;
  }

  VersionMatrix versions() {
    return versions;
  }

  /** Sends the whole model from {@code source} to {@code target}. */
  void push(int source, int target, double time) {
    stamp(source, time);
    versions.push(source, target);
    receive(target, time);
  }

  /** Mixes the whole models of two learners into each other. */
  void exchange(int learner, int other, double time) {
    stamp(learner, time);
    stamp(other, time);
    versions.exchange(learner, other);
    receive(learner, time);
    receive(other, time);
  }

  /** Sends the version of one {@code origin} from {@code source} to {@code target}. */
  void push(int source, int target, int origin, double time) {
    if (source == origin) {
      stamp(source, time);
    }
    versions.push(source, target, origin);
    receive(target, time);
  }

  /** Delivers a model that was captured at its send time. */
  void mix(PackedRows captured, int row, int target, double time) {
    versions.rows().raise(target, captured, row);
    receive(target, time);
  }

  /**
   * Prefetches the entry that a delivery to {@code learner} writes: see {@link PackedRows#touch}.
   */
  int touch(int learner) {
    return receivedAt[learner];
  }

  /** Sets the timestamp of {@code learner}'s own entry to {@code time}, if ages are tracked. */
  void stamp(int learner, double time) {
    if (births) {
      versions.stamp(learner, tick(time));
    }
  }

  /** Returns the longest time since any learner last received a model, in time units. */
  double longestSilence(double time) {
    int earliest = Integer.MAX_VALUE;
    for (int tick : receivedAt) {
      earliest = Math.min(earliest, tick);
    }
    return age(earliest, time);
  }

  /** Returns the time elapsed since {@code tick}, in time units. */
  double age(int tick, double time) {
    return time - tick / ticksPerUnit;
  }

  private void receive(int target, double time) {
    receivedAt[target] = tick(time);
  }

  private int tick(double time) {
    return (int) (time * ticksPerUnit);
  }
}
