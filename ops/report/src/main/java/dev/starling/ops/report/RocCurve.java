package dev.starling.ops.report;

import dev.starling.ops.results.RowPredictions;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The ROC curve of one class against the rest, with a point per distinct probability.
 *
 * @param label the index of the class
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record RocCurve(int label, double[] falsePositiveRates, double[] truePositiveRates) {
  /** Returns empty unless some rows have the class and others do not. */
  static Optional<RocCurve> of(RowPredictions rows, int label) {
    // The bits of a float that is not negative sort as the float does. The lowest bit is the truth.
    long[] ranked =
        IntStream.range(0, rows.rows())
            .mapToLong(
                row ->
                    (long) Float.floatToIntBits(rows.probability(row, label)) << 1
                        | (rows.label(row) == label ? 1 : 0))
            .sorted()
            .toArray();
    double positives = Arrays.stream(ranked).filter(row -> (row & 1) == 1).count();
    double negatives = ranked.length - positives;
    if (positives == 0 || negatives == 0) {
      return Optional.empty();
    }
    DoubleStream.Builder falseRates = DoubleStream.builder().add(0);
    DoubleStream.Builder trueRates = DoubleStream.builder().add(0);
    long hits = 0;
    for (int i = ranked.length - 1; i >= 0; i--) {
      hits += ranked[i] & 1;
      if (i == 0 || (ranked[i - 1] >> 1) != (ranked[i] >> 1)) {
        falseRates.add((ranked.length - i - hits) / negatives);
        trueRates.add(hits / positives);
      }
    }
    return Optional.of(
        new RocCurve(label, falseRates.build().toArray(), trueRates.build().toArray()));
  }

  /** Returns the area under the curve, by the trapezoidal rule. */
  double area() {
    return IntStream.range(1, truePositiveRates.length)
        .mapToDouble(
            i ->
                (falsePositiveRates[i] - falsePositiveRates[i - 1])
                    * (truePositiveRates[i] + truePositiveRates[i - 1])
                    / 2)
        .sum();
  }
}
