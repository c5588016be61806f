package dev.starling.algorithm.robust;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The point with the least sum of distances to all models, the own one too, by smoothed Weiszfeld
 * steps from their mean until it settles:
 *
 * <pre>  z ← Σ_j β_j·x_j / Σ_j β_j,   β_j = 1 / max(ν, ‖z − x_j‖)</pre>
 *
 * <p>z is a weighted mean of the models all along, so its distances follow from theirs, and no
 * model is touched before the last step: with weights a of sum 1, ‖z − x_k‖² = Σ_j a_j·D_jk −
 * ½·Σ_ij a_i·a_j·D_ij, where D are squared distances. Source: Pillutla, Kakade and Harchaoui,
 * "Robust aggregation for federated learning".
 */
final class GeometricMedian extends WeighedMixing {
  private static final double SMOOTHING = 0.1;

  /**
   * By which share a weight may still change. The weight of a model that is far off halves with
   * each step until the model does no harm.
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
