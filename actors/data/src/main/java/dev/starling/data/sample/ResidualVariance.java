package dev.starling.data.sample;

import dev.starling.data.DataSet;
import java.util.Arrays;

/** Estimates how noisy a regression target is, from a linear least-squares fit. Stateless. */
public final class ResidualVariance {
  /** Stopping early can only overstate the noise. */
  private static final int SWEEPS = 30;

  private static final long MAX_VALUES = 1_000_000;

  /** With fewer rows per feature, the estimate is too uncertain. */
  private static final int MIN_ROWS_PER_FEATURE = 5;

  private ResidualVariance() {}

  /**
   * Returns the share of the target's variance that a linear model leaves unexplained: 1 − adjusted
   * R², from coordinate descent. Returns 1 for classification, and for too few or too many rows.
   */
  public static double share(DataSet data) {
    int rows = data.size();
    int features = data.features();
    if (data.classes() > 0
        || data.isSparse()
        || rows < MIN_ROWS_PER_FEATURE * (features + 1L)
        || (long) rows * features > MAX_VALUES) {
      return 1;
    }
    double[] residuals = new double[rows];
    for (int row = 0; row < rows; row++) {
      residuals[row] = data.target(row);
    }
    double total = squares(centre(residuals));
    double[][] columns = new double[features][rows];
    for (int feature = 0; feature < features; feature++) {
      for (int row = 0; row < rows; row++) {
        columns[feature][row] = data.feature(row, feature);
      }
      centre(columns[feature]);
    }
    for (int sweep = 0; sweep < SWEEPS; sweep++) {
      for (double[] column : columns) {
        removeProjection(residuals, column);
      }
    }
    return total == 0
        ? 1
        : Math.min(1, squares(residuals) / total * (rows - 1) / (rows - 1 - features));
  }

  private static double[] centre(double[] values) {
    double mean = Arrays.stream(values).average().orElseThrow();
    Arrays.setAll(values, i -> values[i] - mean);
    return values;
  }

  private static void removeProjection(double[] residuals, double[] column) {
    double squares = squares(column);
    double weight = squares == 0 ? 0 : dot(residuals, column) / squares;
    for (int row = 0; row < residuals.length; row++) {
      residuals[row] -= weight * column[row];
    }
  }

  private static double squares(double[] values) {
    return dot(values, values);
  }

  private static double dot(double[] x, double[] y) {
    double sum = 0;
    for (int i = 0; i < x.length; i++) {
      sum += x[i] * y[i];
    }
    return sum;
  }
}
