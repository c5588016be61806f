package dev.starling.topology;

/**
 * Static Metropolis-Hastings weights on an undirected graph: w_ij = 1/(1 + max(deg_i, deg_j)), and
 * w_ii is the remainder. W is symmetric, and so doubly stochastic on every graph. All weights are
 * 1/(deg + 1) on a regular graph, and 1/n on the complete graph.
 *
 * @param graph an undirected graph
 */
record MetropolisRounds(Topology graph) implements MixingRounds {

  @Override
  public int size() {
    return graph.size();
  }

  @Override
  public int period() {
    return 1;
  }

  @Override
  public MixingRow row(int learner, long round) {
    int[] neighbours = readers(learner, round);
    double[] weights = new double[neighbours.length];
    for (int index = 0; index < weights.length; index++) {
      int larger = Math.max(neighbours.length, graph.degree(neighbours[index]));
      weights[index] = 1.0 / (1 + larger);
    }
    return new MixingRow(neighbours, weights);
  }

  @Override
  public int[] readers(int learner, long round) {
    int[] neighbours = new int[graph.degree(learner)];
    for (int index = 0; index < neighbours.length; index++) {
      neighbours[index] = graph.neighbour(learner, index);
    }
    return neighbours;
  }

  @Override
  public boolean isSymmetric() {
    return true;
  }

  @Override
  public boolean isExact() {
    return graph.isComplete();
  }
}
