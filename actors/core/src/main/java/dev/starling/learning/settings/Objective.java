package dev.starling.learning.settings;

/**
 * Defines how the learners' losses are weighted in the global objective. See {@code
 * ObjectiveScale}.
 *
 * @param pooled true to weight all samples of the run equally, false to weight all updates equally
 * @param meanSamples m̄, the mean partition size; 0 to use the size of the learner's own partition
 * @param scaleCap largest factor by which the learning rate is scaled, at least 1
 */
public record Objective(boolean pooled, double meanSamples, double scaleCap) {
  public static final double DEFAULT_SCALE_CAP = 8;

  public Objective {
    if (!(meanSamples >= 0) || Double.isInfinite(meanSamples)) {
      throw new IllegalArgumentException("mean samples must be 0 or more, was " + meanSamples);
    }
    if (!(scaleCap >= 1) || Double.isInfinite(scaleCap)) {
      throw new IllegalArgumentException("scale cap must be at least 1, was " + scaleCap);
    }
  }
}
