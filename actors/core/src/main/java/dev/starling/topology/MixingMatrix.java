package dev.starling.topology;

import java.util.Arrays;

/**
 * The matrix W of one round, row by row, for the theory beside gossip: repeated products. Its
 * memory is that of the round's edges. Immutable.
 */
final class MixingMatrix {
  /** Largest error of a sum of weights. */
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

  int size() {
    return rows.length;
  }

  /** Weights above 0, the learners' own included: what one product costs. */
  long entries() {
    return Arrays.stream(rows).mapToLong(row -> 1L + row.degree()).sum();
  }

  /** W·x, for one number per learner. */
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

  /** Wᵀ·x, for one number per learner. */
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
