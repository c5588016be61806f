package dev.starling.config;

import dev.starling.data.SparseRows;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * The default learning rate and L2 penalty of a linear model on sparse data, for SGD with or
 * without momentum. Adam is a poor default here: it moves the weight of a rare feature as far as
 * that of a frequent one, and so fits the noise.
 *
 * @param samples number of training samples
 * @param squaredNorm mean of ‖x‖² over the training samples; 1 for normalized TF-IDF rows
 */
record SparseDefaults(int samples, double squaredNorm) {
  private static final int FULL_BATCH = 32;

  /** The C of scikit-learn's {@code LogisticRegression}, for rows of norm 1. */
  private static final double INVERSE_REGULARIZATION = 10;

  static SparseDefaults of(SparseRows train) {
    double sum = 0;
    for (int entry = 0; entry < train.entries(); entry++) {
      sum += (double) train.value(entry) * train.value(entry);
    }
    return new SparseDefaults(train.rows(), sum / train.rows());
  }

  /**
   * Returns the learning rate. With the intercept, the curvature λ of the logistic loss is at most
   * (‖x‖² + 1)/4, and momentum 0.9 is stable for rates below 3.8/λ. Softmax has up to twice that
   * curvature. The squared loss has four times as much and, having no bounded gradient, needs a
   * wider margin. Smaller batches have noisier gradients and get a proportionally lower rate.
   *
   * @param model linear, logistic or softmax
   * @param isAnchored whether the run uses anchored gossip, whose delayed steps oscillate at the
   *     full rate; plain gossip is therefore the default with these settings
   */
  String stepSize(String model, int batch, boolean isAnchored) {
    double factor =
        switch (model) {
          case "logistic" -> 15;
          case "softmax" -> 7.5;
          default -> 0.5;
        };
    double rate = factor / (squaredNorm + 1) / (isAnchored ? 3 : 1);
    return rounded(rate * Math.min(batch, FULL_BATCH) / FULL_BATCH);
  }

  /** Returns the L2 penalty, which follows the scale of the rows. */
  String weightDecay() {
    return rounded(squaredNorm / (INVERSE_REGULARIZATION * samples));
  }

  private static String rounded(double value) {
    return new BigDecimal(value, new MathContext(2)).stripTrailingZeros().toPlainString();
  }
}
