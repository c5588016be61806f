package dev.starling.topology;

import java.util.Arrays;

/**
 * Row i of a mixing matrix W(k): the in-neighbours j of learner i and their weights w_ij. The
 * self-weight w_ii is 1 minus their sum. Immutable.
 */
public final class MixingRow {
  private static final MixingRow ALONE = new MixingRow(new int[0], new double[0]);

  private final int[] neighbours;
  private final double[] weights;
  private final double own;

  /** Wraps the arrays without copying; they must not be modified afterwards. */
  MixingRow(int[] neighbours, double[] weights) {
    this.neighbours = neighbours;
    this.weights = weights;
    double others = 0;
    for (double weight : weights) {
      others += weight;
    }
    own = Math.max(0, 1 - others);
  }

  /** Returns the identity row: no neighbours, and w_ii = 1. */
  public static MixingRow alone() {
    return ALONE;
  }

  /** Returns a row that gives every neighbour the same weight. */
  public static MixingRow equal(double weight, int... neighbours) {
    double[] weights = new double[neighbours.length];
    Arrays.fill(weights, weight);
    return new MixingRow(neighbours, weights);
  }

  /** Returns a copy with each neighbour m renumbered to {@code first + stride · m}. */
  MixingRow placed(int first, int stride) {
    int[] placed = new int[neighbours.length];
    Arrays.setAll(placed, index -> first + stride * neighbours[index]);
    return new MixingRow(placed, weights);
  }

  /** Returns the in-degree, excluding the learner itself. */
  public int degree() {
    return neighbours.length;
  }

  /**
   * Returns the neighbour at an index in [0, {@link #degree()}). Neighbours are distinct and have a
   * fixed order.
   */
  public int neighbour(int index) {
    return neighbours[index];
  }

  /** Returns w_ij, above 0, of the neighbour j at {@code index}. */
  public double weight(int index) {
    return weights[index];
  }

  /** Returns the self-weight w_ii, at least 0. */
  public double own() {
    return own;
  }

  int[] neighbours() {
    return neighbours.clone();
  }
}
