package dev.starling.topology;

/** Repeated averaging from x_i = i, and the whole matrices of small graphs, for tests. */
final class Averaging {
  private Averaging() {}

  static MixingRounds rounds(String spec, int learners) {
    return Topologies.parse(spec, learners, 1).rounds();
  }

  static double[] counting(int size) {
    double[] x = new double[size];
    for (int i = 0; i < size; i++) {
      x[i] = i;
    }
    return x;
  }

  /** x after {@code count} rounds from x_i = i. */
  static double[] averaged(MixingRounds rounds, int count) {
    double[] x = counting(rounds.size());
    for (int round = 0; round < count; round++) {
      x = MixingMatrix.of(rounds, round).times(x);
    }
    return x;
  }

  /** Rounds from x_i = i until no x_i is further than 10⁻⁶ from the mean. */
  static int roundsToAgree(MixingRounds rounds) {
    double[] x = counting(rounds.size());
    int round = 0;
    while (farthest(x) >= 1e-6) {
      x = MixingMatrix.of(rounds, round++).times(x);
    }
    return round;
  }

  /** Largest distance from the mean of 0 … n − 1. */
  static double farthest(double... x) {
    double mean = (x.length - 1) / 2.0;
    double farthest = 0;
    for (double value : x) {
      farthest = Math.max(farthest, Math.abs(value - mean));
    }
    return farthest;
  }

  /** W of one round, entry by entry. */
  static double[][] matrix(MixingRounds rounds, long round) {
    double[][] matrix = new double[rounds.size()][rounds.size()];
    for (int i = 0; i < matrix.length; i++) {
      MixingRow row = rounds.row(i, round);
      matrix[i][i] = row.own();
      for (int index = 0; index < row.degree(); index++) {
        matrix[i][row.neighbour(index)] += row.weight(index);
      }
    }
    return matrix;
  }

  /** The product of one period, last round first, entry by entry. */
  static double[][] period(MixingRounds rounds) {
    int size = rounds.size();
    double[][] columns = new double[size][size];
    for (int j = 0; j < size; j++) {
      columns[j][j] = 1;
    }
    for (int round = 0; round < rounds.period(); round++) {
      MixingMatrix matrix = MixingMatrix.of(rounds, round);
      for (int j = 0; j < size; j++) {
        columns[j] = matrix.times(columns[j]);
      }
    }
    return columns;
  }
}
