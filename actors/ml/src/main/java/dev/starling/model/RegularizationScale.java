package dev.starling.model;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.Arrays;

/**
 * Scales a regression's dropout and weight decay by the noise of its target. The squared error is
 * the log likelihood times the residual variance σ², so a fixed penalty weighs 1/σ² against the
 * data, and underfits a clean target. The scale is min(1, 4σ²/V), where σ² is a moving average of
 * the batches' mean squared error, and V the variance of the target. It is 1 from σ²/V = ¼ on, the
 * largest variance of a class indicator, so a noisy regression is regularized like a
 * classification. Used by one thread.
 */
final class RegularizationScale {
  private static final double FULL_RESIDUAL_SHARE = 0.25;

  /** The span of the moving average. */
  private static final double BATCHES = 50;

  private final double targetVariance;

  /** σ², which starts as that of a constant prediction. */
  private double residualVariance;

  /**
   * @param targets those of the learner's partition; not empty
   */
  RegularizationScale(double[] targets) {
    double mean = Arrays.stream(targets).average().orElseThrow();
    targetVariance =
        Arrays.stream(targets).map(y -> (y - mean) * (y - mean)).sum() / targets.length;
    reset();
  }

  /** Returns the scale, in [0, 1]; 1 for a constant target. */
  double value() {
    double full = FULL_RESIDUAL_SHARE * targetVariance;
    return residualVariance < full ? residualVariance / full : 1;
  }

  /**
   * Takes in a batch.
   *
   * @param loss half its mean squared error; ignored unless it is finite
   */
  void observe(double loss) {
    if (Double.isFinite(loss)) {
      residualVariance += (2 * loss - residualVariance) / BATCHES;
    }
  }

  void reset() {
    residualVariance = targetVariance;
  }

  void save(StateWriter out) {
    out.putDouble(residualVariance);
  }

  void restore(StateReader in) {
    residualVariance = in.getDouble();
  }
}
