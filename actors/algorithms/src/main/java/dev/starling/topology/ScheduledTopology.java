package dev.starling.topology;

/**
 * A time-varying graph.
 *
 * @param pushes the static graph along which asynchronous learners push
 */
record ScheduledTopology(Topology pushes, MixingRounds rounds) implements Topology {

  /** Uses the stored union of one period's rounds as the graph for asynchronous pushes. */
  static Topology of(MixingRounds rounds) {
    return new ScheduledTopology(AdjacencyTopology.union(rounds), rounds);
  }

  @Override
  public int size() {
    return pushes.size();
  }

  @Override
  public int degree(int learner) {
    return pushes.degree(learner);
  }

  @Override
  public int neighbour(int learner, int index) {
    return pushes.neighbour(learner, index);
  }

  @Override
  public boolean isComplete() {
    return pushes.isComplete();
  }
}
