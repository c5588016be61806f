package dev.starling.learning.settings;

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
    if (!(meanSamples >= 0) || Double.isInfinite(meanSamples)) {
      throw new IllegalArgumentException("mean samples must be 0 or more, was " + meanSamples);
    }
    if (!(scaleCap >= 1) || Double.isInfinite(scaleCap)) {
      throw new IllegalArgumentException("scale cap must be at least 1, was " + scaleCap);
    }
    if (!(frequency > 0 && frequency <= 1)) {
      throw new IllegalArgumentException("frequency must lie in (0, 1], was " + frequency);
    }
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
