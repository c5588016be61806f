package dev.starling.model;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;

/**
 * The ROC curve of one class against the rest, with its areas as in scikit-learn's {@code
 * roc_auc_score} and {@code average_precision_score}. Both areas are NaN unless there are positive
 * and negative rows, and all scores are numbers. Immutable.
 */
public final class RocCurve {
  /** The weight of the rows at or above each threshold, from none of the rows to all. */
  private final double[] falsePositives;

  private final double[] truePositives;

  private RocCurve(double[] negatives, double[] positives, int bins) {
    falsePositives = new double[bins + 1];
    truePositives = new double[bins + 1];
    for (int i = 1; i <= bins; i++) {
      falsePositives[i] = falsePositives[i - 1] + negatives[bins - i];
      truePositives[i] = truePositives[i - 1] + positives[bins - i];
    }
  }

  /** Returns the curve of two histograms of scores, whose bins are in ascending order. */
  public static RocCurve ofBins(int[] negatives, int[] positives) {
    return new RocCurve(
        Arrays.stream(negatives).asDoubleStream().toArray(),
        Arrays.stream(positives).asDoubleStream().toArray(),
        negatives.length);
  }

  /** Returns the curve with a point per distinct score. Scores are compared as floats. */
  public static RocCurve of(
      int rows, IntToDoubleFunction score, IntPredicate isPositive, IntToDoubleFunction weight) {
    long[] ranked = new long[rows];
    for (int row = 0; row < rows; row++) {
      float value = (float) score.applyAsDouble(row);
      if (Float.isNaN(value)) {
        return ofBins(new int[0], new int[0]);
      }
      ranked[row] = (long) sortKey(value) << Integer.SIZE | row;
    }
    Arrays.sort(ranked);
    double[] negatives = new double[rows];
    double[] positives = new double[rows];
    int bins = 0;
    for (int i = 0; i < rows; i++) {
      bins += i == 0 || (ranked[i] >> Integer.SIZE) != (ranked[i - 1] >> Integer.SIZE) ? 1 : 0;
      int row = (int) ranked[i];
      double[] sums = isPositive.test(row) ? positives : negatives;
      sums[bins - 1] += weight.applyAsDouble(row);
    }
    return new RocCurve(negatives, positives, bins);
  }

  /** Returns an int that sorts as the float does, and is the same for both zeros. */
  private static int sortKey(float value) {
    int magnitude = Float.floatToIntBits(Math.abs(value));
    return value < 0 ? -magnitude : magnitude;
  }

  /** Returns the area under the curve, in which a tie counts half. */
  public double rocAuc() {
    double orderedPairs = 0;
    for (int i = 1; i < truePositives.length; i++) {
      double negatives = falsePositives[i] - falsePositives[i - 1];
      orderedPairs += negatives * (truePositives[i] + truePositives[i - 1]) / 2;
    }
    return orderedPairs / total(truePositives) / total(falsePositives);
  }

  /** Returns the area under the precision-recall curve, as average precision. */
  public double prAuc() {
    double precisions = 0;
    for (int i = 1; i < truePositives.length; i++) {
      double positives = truePositives[i] - truePositives[i - 1];
      if (positives > 0) {
        precisions += positives * truePositives[i] / (truePositives[i] + falsePositives[i]);
      }
    }
    return total(falsePositives) == 0 ? Double.NaN : precisions / total(truePositives);
  }

  public double[] falsePositiveRates() {
    return Arrays.stream(falsePositives).map(sum -> sum / total(falsePositives)).toArray();
  }

  public double[] truePositiveRates() {
    return Arrays.stream(truePositives).map(sum -> sum / total(truePositives)).toArray();
  }

  private static double total(double[] sums) {
    return sums[sums.length - 1];
  }
}
