package dev.starling.topology;

import dev.starling.check.Check;

/**
 * The hypercube of n = 2^τ learners with degree τ: neighbours' indices differ in one bit.
 * Neighbours are computed, not stored.
 */
record HypercubeTopology(int size) implements Topology {

  HypercubeTopology {
    Check.argument(Integer.bitCount(size) == 1, "a hypercube has 2^τ learners, not %s", size);
  }

  @Override
  public int degree(int learner) {
    CompleteTopology.checkIndex("learner", learner, size);
    return Integer.numberOfTrailingZeros(size);
  }

  @Override
  public int neighbour(int learner, int index) {
    CompleteTopology.checkIndex("neighbour", index, degree(learner));
    return learner ^ 1 << index;
  }

  @Override
  public boolean isComplete() {
    return size <= 2;
  }

  @Override
  public MixingRounds rounds() {
    return new MetropolisRounds(this);
  }
}
