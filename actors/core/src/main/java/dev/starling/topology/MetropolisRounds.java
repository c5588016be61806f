package dev.starling.topology;

/**
 * The same round for ever, over an undirected graph, with the weights of Metropolis and Hastings:
 * w_ij = 1/(1 + max(deg_i, deg_j)), and w_ii is what remains. Symmetric, so that columns sum to 1
 * on every graph. On a regular graph that is 1/(deg + 1) for everyone, and on a complete one 1/n.
 *
 * @param graph whose edges go both ways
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
  public boolean keepsMean() {
    return true;
  }

  @Override
  public boolean isExact() {
    return graph.isComplete();
  }
}
