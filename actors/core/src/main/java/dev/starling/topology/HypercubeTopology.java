package dev.starling.topology;

/**
 * Learners whose numbers differ in one bit are neighbours; n = 2^τ of them, τ neighbours each.
 * Computed, not stored.
 */
record HypercubeTopology(int size) implements Topology {

  HypercubeTopology {
    if (Integer.bitCount(size) != 1) {
      throw new IllegalArgumentException("a hypercube has 2^τ learners, not " + size);
    }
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
