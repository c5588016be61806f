package dev.starling.topology;

/**
 * A graph that changes with the round.
 *
 * @param pushes whom learners may push to on clocks of their own
 */
record ScheduledTopology(Topology pushes, MixingRounds rounds) implements Topology {

  /** On own clocks, learners push to all who ever read them in a period; these are stored. */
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
