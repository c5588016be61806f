package dev.starling.algorithm.robust;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Geometric median: the point that minimizes the sum of distances to all models, including the
 * local one. Computed by smoothed Weiszfeld iterations from the mean until convergence:
 *
 * <pre>  z ← Σ_j β_j·x_j / Σ_j β_j,   β_j = 1 / max(ν, ‖z − x_j‖)</pre>
 *
 * <p>z is always a weighted mean of the models, so the iterations need only the pairwise squared
 * distances D: for weights a that sum to 1, ‖z − x_k‖² = Σ_j a_j·D_jk − ½·Σ_ij a_i·a_j·D_ij. The
 * models are combined once, at the end. Source: Pillutla, Kakade and Harchaoui, "Robust aggregation
 * for federated learning".
 */
final class GeometricMedian extends WeighedMixing {
  private static final double SMOOTHING = 0.1;

  /**
   * Convergence tolerance on the relative change of each weight. A distant outlier's weight halves
   * with each iteration until the outlier is harmless.
   */
  private static final double SETTLED = 1e-3;

  private static final int MOST_STEPS = 1_000;

  @Override
  double[] weigh(ModelDistances models, double[] graph) {
    double[] weights = new double[models.count()];
    Arrays.fill(weights, 1.0 / weights.length);
    boolean isSettled = false;
    for (int step = 0; step < MOST_STEPS && !isSettled; step++) {
      double[] before = weights.clone();
      improve(weights, models);
      isSettled = isNear(weights, before);
    }
    return weights;
  }

  private static boolean isNear(double[] weights, double[] before) {
    return IntStream.range(0, weights.length)
        .allMatch(model -> Math.abs(weights[model] - before[model]) <= SETTLED * before[model]);
  }

  private static void improve(double[] weights, ModelDistances models) {
    double[] toModels = new double[weights.length];
    double spread = 0;
    for (int model = 0; model < weights.length; model++) {
      for (int other = 0; other < weights.length; other++) {
        toModels[model] += weights[other] * models.squared(model, other);
      }
      spread += weights[model] * toModels[model] / 2;
    }
    double sum = 0;
    for (int model = 0; model < weights.length; model++) {
      double distance = Math.sqrt(Math.max(0, toModels[model] - spread));
      weights[model] = 1 / Math.max(SMOOTHING, distance);
      sum += weights[model];
    }
    for (int model = 0; model < weights.length; model++) {
      weights[model] /= sum;
    }
  }
}
