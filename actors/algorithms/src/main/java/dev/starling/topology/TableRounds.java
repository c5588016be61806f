package dev.starling.topology;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Static mixing weights for a stored graph. Let a_ij be the weight of the edge from j to i (1 by
 * default), and s_i the sum of a_ij over the in-neighbours of i.
 *
 * <ul>
 *   <li>Undirected: w_ij = a_ij/(1 + max(s_i, s_j)), the Metropolis-Hastings rule if unweighted. W
 *       is symmetric, and so doubly stochastic.
 *   <li>Directed: w_ij = a_ij/(1 + s_i), which is 1/(degree + 1) if unweighted. W is doubly
 *       stochastic only on regular graphs.
 *   <li>Explicit weights with every s_i below 1 are used as mixing weights unchanged: w_ij = a_ij.
 * </ul>
 */
final class TableRounds implements MixingRounds {
  private final AdjacencyTopology reads;
  private final AdjacencyTopology readers;
  private final double[] sums;
  private final boolean isReady;

  /** For an undirected graph, both arguments must be the same graph. */
  TableRounds(AdjacencyTopology reads, AdjacencyTopology readers) {
    this.reads = reads;
    this.readers = readers;
    sums = IntStream.range(0, reads.size()).mapToDouble(reads::sum).toArray();
    isReady = reads.isWeighted() && Arrays.stream(sums).allMatch(sum -> sum < 1);
  }

  @Override
  public int size() {
    return reads.size();
  }

  @Override
  public int period() {
    return 1;
  }

  @Override
  public MixingRow row(int learner, long round) {
    int[] neighbours = reads.neighbours(learner);
    double[] weights = new double[neighbours.length];
    for (int index = 0; index < weights.length; index++) {
      double sum = isSymmetric() ? Math.max(sums[learner], sums[neighbours[index]]) : sums[learner];
      weights[index] = reads.weight(learner, index) / (isReady ? 1 : 1 + sum);
    }
    return new MixingRow(neighbours, weights);
  }

  @Override
  public int[] readers(int learner, long round) {
    return readers.neighbours(learner);
  }

  @Override
  public boolean isSymmetric() {
    return reads == readers;
  }

  @Override
  public boolean keepsMean() {
    return isSymmetric()
        || Arrays.stream(MixingMatrix.of(this, 0).columnSums())
            .allMatch(sum -> Math.abs(sum - 1) < MixingMatrix.ROUNDING);
  }

  @Override
  public boolean isExact() {
    return reads.isComplete();
  }
}
