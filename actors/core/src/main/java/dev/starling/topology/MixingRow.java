package dev.starling.topology;

import java.util.Arrays;

/**
 * One row of the matrix W(k) of a round: whom a learner i reads, and the weight w_ij that it gives
 * to each. What is left of 1 is the weight w_ii of its own model. Immutable.
 */
public final class MixingRow {
  private static final MixingRow ALONE = new MixingRow(new int[0], new double[0]);

  private final int[] neighbours;
  private final double[] weights;
  private final double own;

  /** Neither array is copied; nobody may change them afterwards. */
  MixingRow(int[] neighbours, double[] weights) {
    this.neighbours = neighbours;
    this.weights = weights;
    double others = 0;
    for (double weight : weights) {
      others += weight;
    }
    own = Math.max(0, 1 - others);
  }

  /** A learner that reads nobody in this round and stays as it is. */
  public static MixingRow alone() {
    return ALONE;
  }

  /** Every neighbour with the same weight. */
  public static MixingRow equal(double weight, int... neighbours) {
    double[] weights = new double[neighbours.length];
    Arrays.fill(weights, weight);
    return new MixingRow(neighbours, weights);
  }

  /** The same row where learner m stands at {@code first + stride · m}. */
  MixingRow placed(int first, int stride) {
    int[] placed = new int[neighbours.length];
    Arrays.setAll(placed, index -> first + stride * neighbours[index]);
    return new MixingRow(placed, weights);
  }

  /** Number of learners that are read, the learner itself not counted. */
  public int degree() {
    return neighbours.length;
  }

  /** Each stands at one index alone, in [0, {@link #degree()}), in a fixed order. */
  public int neighbour(int index) {
    return neighbours[index];
  }

  /** w_ij of the neighbour j at {@code index}, above 0. */
  public double weight(int index) {
    return weights[index];
  }

  /** w_ii, at least 0. */
  public double own() {
    return own;
  }

  int[] neighbours() {
    return neighbours.clone();
  }
}
