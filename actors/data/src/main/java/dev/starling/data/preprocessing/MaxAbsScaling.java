package dev.starling.data.preprocessing;

/**
 * Fits a scaling that keeps zeros: a feature is divided by its largest magnitude, as by
 * scikit-learn's {@code MaxAbsScaler}. Unlike there, a feature whose largest magnitude is between
 * {@value #SMALLEST_KEPT} and 1 is left as it is, because dividing would undo TF-IDF weights and
 * row normalization. Used once, by one thread.
 */
public final class MaxAbsScaling {
  private static final double SMALLEST_KEPT = 1e-3;

  private final double[] largest;

  public MaxAbsScaling(int features) {
    largest = new double[features];
  }

  public void add(int feature, double value) {
    largest[feature] = Math.max(largest[feature], Math.abs(value));
  }

  /**
   * Ends the fitting and returns each feature's divisor. A feature that never occurred gets 1,
   * since it may occur in another node's data.
   */
  public double[] divisors() {
    for (int i = 0; i < largest.length; i++) {
      if (largest[i] == 0 || (largest[i] >= SMALLEST_KEPT && largest[i] <= 1)) {
        largest[i] = 1;
      }
    }
    return largest;
  }
}
