package dev.starling.learning.settings;

import dev.starling.check.Check;

/**
 * Defines how the learners' losses are weighted in the global objective. See {@code
 * ObjectiveScale}.
 *
 * @param pooled true to weight all samples of the run equally, false to weight all updates equally
 * @param meanSamples m̄, the mean partition size; 0 to use the size of the learner's own partition
 * @param scaleCap largest factor by which the learning rate is scaled, at least 1
 * @param frequency the share of its updates in which the learner trains, in (0, 1]; its steps are
 *     longer by the inverse. Below 1 only for anchored gossip
 */
public record Objective(boolean pooled, double meanSamples, double scaleCap, double frequency) {
  public static final double DEFAULT_SCALE_CAP = 8;

  public Objective {
    Check.atLeast("mean samples", meanSamples, 0);
    Check.atLeast("scale cap", scaleCap, 1);
    Check.fraction("frequency", frequency);
  }

  /** Creates the objective of a learner that trains in every update. */
  public Objective(boolean pooled, double meanSamples, double scaleCap) {
    this(pooled, meanSamples, scaleCap, 1);
  }

  /**
   * Returns whether the learner trains in an update. The updates with training are evenly spaced,
   * and follow from the count alone, so a checkpoint needs no further state.
   *
   * @param update the number of the learner's earlier updates
   */
  public boolean trainsIn(long update) {
    return Math.round((update + 1) * frequency) > Math.round(update * frequency);
  }
}
