package dev.starling.learning.settings;

/**
 * Whose loss the learners minimise together: see {@code ObjectiveScale}.
 *
 * @param pooled whether each sample of the network counts the same; else each update does
 * @param meanSamples m̄: mean size of a partition; 0 for that of the learner itself
 * @param scaleCap largest factor of a step size, at least 1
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
