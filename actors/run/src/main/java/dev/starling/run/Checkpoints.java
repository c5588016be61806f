package dev.starling.run;

import dev.starling.check.Check;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;

/**
 * Checkpoint settings of a run, and the number of the current part. Resuming a stopped run starts a
 * new part.
 *
 * @param directory on every node, shared or not, with one subdirectory per run; "" disables
 *     checkpoints
 * @param intervalSeconds time between two checkpoints of a learner
 * @param part number of times that the run has been resumed
 * @param fromSeconds run time at which this part begins
 * @param fromUpdates updates of all learners in the checkpoints from which this part begins
 * @param isAutomatic whether the user has left {@code checkpoint.dir} to Starling
 * @param restarts number of times that a cluster has started this part again by itself
 */
public record Checkpoints(
    String directory,
    double intervalSeconds,
    int part,
    double fromSeconds,
    long fromUpdates,
    boolean isAutomatic,
    int restarts) {
  /** With the default interval of 10 s, every learner has been saved after a minute. */
  private static final int QUIET_INTERVALS = 5;

  private static final int MAX_PARTS = 2_047;

  /** Bits of an incarnation that count a learner's restarts within a part; 23 with the part's. */
  private static final int RETURNS_BITS = 12;

  /** Each restart of a part has a share of the part's incarnations. */
  private static final int RESTART_SHIFT = 7;

  public static final int MAX_RESTARTS = (1 << (RETURNS_BITS - RESTART_SHIFT)) - 1;

  public static final Checkpoints NONE = new Checkpoints("", 10);

  public Checkpoints {
    Keys.CHECKPOINT_INTERVAL.require(intervalSeconds);
    Check.within("part of the run", part, 0, MAX_PARTS);
    Check.within("restarts of the part", restarts, 0, MAX_RESTARTS);
    Check.atLeast("start of the part", fromSeconds, 0);
    Check.atLeast("updates before the part", (double) fromUpdates, 0);
  }

  /** Creates the settings for the first part of a run. Automatic checkpoints start disabled. */
  public Checkpoints(String directory, double intervalSeconds) {
    this(
        directory.equals(Key.AUTO) ? "" : directory,
        intervalSeconds,
        0,
        0,
        0,
        directory.equals(Key.AUTO),
        0);
  }

  /** Returns a copy for a run on one machine, where automatic checkpoints are enabled. */
  public Checkpoints onOneMachine() {
    return isAutomatic ? in("checkpoints") : this;
  }

  /** Returns the run time before which nothing is saved, so that a short run pays nothing. */
  public double quietSeconds() {
    return isAutomatic && !isResumed() ? QUIET_INTERVALS * intervalSeconds : 0;
  }

  public boolean isOn() {
    return !directory.isEmpty();
  }

  /** Returns whether training continues from checkpoints, so that every learner has run before. */
  public boolean isResumed() {
    return part > 0 || fromSeconds > 0;
  }

  /**
   * Returns the incarnation with which learners start in this part; each restart adds 1. Parts
   * never share incarnations, so a model restored from an earlier part cannot hold a version that
   * is ahead of its origin. A start from the beginning restores no model, and is like the first.
   */
  public int firstIncarnation() {
    return isResumed() ? (part << RETURNS_BITS) + (restarts << RESTART_SHIFT) : 0;
  }

  /** Returns a copy with another directory. */
  public Checkpoints in(String other) {
    return new Checkpoints(
        other, intervalSeconds, part, fromSeconds, fromUpdates, isAutomatic, restarts);
  }

  /** Returns a copy for part {@code next}, which begins at run time {@code seconds}. */
  public Checkpoints resumed(int next, double seconds) {
    return new Checkpoints(
        directory, intervalSeconds, next, seconds, fromUpdates, isAutomatic, restarts);
  }

  /** Returns a copy whose part begins after {@code updates} updates of all learners. */
  public Checkpoints after(long updates) {
    return new Checkpoints(
        directory, intervalSeconds, part, fromSeconds, updates, isAutomatic, restarts);
  }

  /** Says in one line where the latest restart has begun. */
  public String restartText() {
    return "restart %d after a loss of the nodes, %s"
        .formatted(
            restarts,
            isResumed()
                ? "from the checkpoints at " + Math.round(fromSeconds) + " s"
                : "from the beginning");
  }

  /** Returns a copy for a part that has been started {@code times} times before. */
  public Checkpoints restarted(int times) {
    return new Checkpoints(
        directory, intervalSeconds, part, fromSeconds, fromUpdates, isAutomatic, times);
  }
}
