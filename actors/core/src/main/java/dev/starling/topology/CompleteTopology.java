package dev.starling.topology;

/** The complete graph. Neighbours are computed, because a table would hold n² entries. */
record CompleteTopology(int size) implements Topology {

  @Override
  public int degree(int learner) {
    checkIndex("learner", learner, size);
    return size - 1;
  }

  @Override
  public int neighbour(int learner, int index) {
    checkIndex("learner", learner, size);
    checkIndex("neighbour", index, size - 1);
    return index < learner ? index : index + 1;
  }

  @Override
  public boolean isComplete() {
    return true;
  }

  @Override
  public MixingRounds rounds() {
    return new MetropolisRounds(this);
  }

  /** Rejects an index outside [0, {@code bound}). Builds the error text only on failure. */
  static void checkIndex(String what, int index, int bound) {
    if (index < 0 || index >= bound) {
      throw new IndexOutOfBoundsException(what + " " + index + " of " + bound);
    }
  }
}
