package dev.starling.data.partition;

import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * Divides rows in proportions p ~ Dirichlet(α, …, α), sampled as n gamma variates of shape α
 * divided by their sum. A small α gives nearly all rows to one learner; a large α gives equal
 * shares.
 */
final class DirichletShares {
  private DirichletShares() {}

  /**
   * Splits {@code rows} into {@code learners} contiguous ranges whose lengths match p to within one
   * row.
   */
  static int[][] cut(int[] rows, int learners, double alpha, RandomStream random) {
    return cut(rows, sizes(rows.length, learners, alpha, random));
  }

  /** Splits {@code rows} into contiguous ranges of the given lengths. */
  static int[][] cut(int[] rows, int[] sizes) {
    int[][] cut = new int[sizes.length][];
    for (int learner = 0, from = 0; learner < sizes.length; from += sizes[learner++]) {
      cut[learner] = Arrays.copyOfRange(rows, from, from + sizes[learner]);
    }
    return cut;
  }

  /** Draws the lengths of {@link #cut}, which sum to {@code rows}. */
  static int[] sizes(int rows, int learners, double alpha, RandomStream random) {
    double[] shares = new double[learners];
    double sum = 0;
    for (int learner = 0; learner < learners; learner++) {
      shares[learner] = random.nextGamma(alpha);
      sum += shares[learner];
    }
    if (sum == 0 || sum == Double.POSITIVE_INFINITY) {
      sum = limit(alpha, shares, random);
    }
    int[] sizes = new int[learners];
    double upTo = 0;
    int from = 0;
    for (int learner = 0; learner < learners; learner++) {
      upTo += shares[learner];
      boolean last = learner == learners - 1;
      int to = last ? rows : (int) Math.round(rows * Math.min(1, upTo / sum));
      sizes[learner] = to - from;
      from = to;
    }
    return sizes;
  }

  /**
   * Sets the limiting shares when the variates underflow (one learner gets everything) or overflow
   * (equal shares), and returns their sum.
   */
  private static double limit(double alpha, double[] shares, RandomStream random) {
    if (alpha < 1) {
      shares[random.nextInt(shares.length)] = 1;
      return 1;
    }
    Arrays.fill(shares, 1);
    return shares.length;
  }
}
