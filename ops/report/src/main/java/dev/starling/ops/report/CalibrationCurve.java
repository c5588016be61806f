package dev.starling.ops.report;

import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A reliability diagram over quantile bins, as from scikit-learn's {@code calibration_curve} with
 * {@code strategy="quantile"}. Equal probabilities share a bin, and empty bins are left out.
 *
 * @param predicted the mean probability per bin
 * @param observed the share of hits per bin
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record CalibrationCurve(double[] predicted, double[] observed) {
  private static final int BINS = 10;

  /** Bins the rows, given each row's probability of an event and whether the event happened. */
  static CalibrationCurve of(double[] probabilities, IntPredicate isHit) {
    double[] sorted = Arrays.stream(probabilities).sorted().toArray();
    double[] sums = new double[BINS];
    double[] hits = new double[BINS];
    int[] counts = new int[BINS];
    for (int row = 0; row < probabilities.length; row++) {
      int bin = 0;
      while (probabilities[row] > sorted[(int) ((bin + 1L) * (sorted.length - 1) / BINS)]) {
        bin++;
      }
      sums[bin] += probabilities[row];
      hits[bin] += isHit.test(row) ? 1 : 0;
      counts[bin]++;
    }
    return new CalibrationCurve(means(sums, counts), means(hits, counts));
  }

  private static double[] means(double[] sums, int[] counts) {
    return IntStream.range(0, BINS)
        .filter(bin -> counts[bin] > 0)
        .mapToDouble(bin -> sums[bin] / counts[bin])
        .toArray();
  }
}
