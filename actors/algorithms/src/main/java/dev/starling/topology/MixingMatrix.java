package dev.starling.topology;

import java.util.Arrays;

/**
 * The sparse mixing matrix W of one round, for analysis by repeated matrix-vector products. Memory
 * is linear in the round's edges. Immutable.
 */
final class MixingMatrix {
  /** Tolerance for the rounding error of a sum of weights. */
  static final double ROUNDING = 1e-9;

  private final MixingRow[] rows;

  private MixingMatrix(MixingRow[] rows) {
    this.rows = rows;
  }

  static MixingMatrix of(MixingRounds rounds, long round) {
    MixingRow[] rows = new MixingRow[rounds.size()];
    Arrays.setAll(rows, learner -> rounds.row(learner, round));
    return new MixingMatrix(rows);
  }

  /** Returns the number of stored entries, including the diagonal: the cost of one product. */
  long entries() {
    return Arrays.stream(rows).mapToLong(row -> 1L + row.degree()).sum();
  }

  /** Returns W·x, where x has one entry per learner. */
  double[] times(double[] x) {
    double[] product = new double[x.length];
    for (int i = 0; i < x.length; i++) {
      MixingRow row = rows[i];
      double sum = row.own() * x[i];
      for (int index = 0; index < row.degree(); index++) {
        sum += row.weight(index) * x[row.neighbour(index)];
      }
      product[i] = sum;
    }
    return product;
  }

  /** Returns Wᵀ·x, where x has one entry per learner. */
  double[] transposedTimes(double[] x) {
    double[] product = new double[x.length];
    for (int i = 0; i < x.length; i++) {
      MixingRow row = rows[i];
      product[i] += row.own() * x[i];
      for (int index = 0; index < row.degree(); index++) {
        product[row.neighbour(index)] += row.weight(index) * x[i];
      }
    }
    return product;
  }

  double[] columnSums() {
    double[] ones = new double[rows.length];
    Arrays.fill(ones, 1);
    return transposedTimes(ones);
  }
}
