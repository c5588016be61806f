package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;

/** Quantity skew: partition sizes follow a Dirichlet(α), and samples are assigned at random. */
final class QuantitySkewPartitioner implements Partitioner.Strategy {
  private final double alpha;

  QuantitySkewPartitioner(double alpha) {
    this.alpha = alpha;
  }

  @Override
  public int[][] assign(DataSet train, int learners, RandomStream random) {
    return DirichletShares.cut(RowOrder.shuffled(train.size(), random), learners, alpha, random);
  }
}
