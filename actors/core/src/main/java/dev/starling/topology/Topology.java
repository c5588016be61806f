package dev.starling.topology;

/**
 * A graph without loops over the learners 0 to {@link #size()} − 1, for both ways to gossip. On
 * clocks of their own, learners push to their neighbours; a graph that changes with the round is
 * here the union of its rounds, since such learners have no rounds in common. In {@link #rounds()}
 * they read one another. Where edges have a direction, i pushes to j exactly if j reads i in some
 * round; an exchange begins in that direction, and its answer comes back along it. Immutable: any
 * number of threads may read one.
 */
public interface Topology {

  /** Number of learners, at least 1. */
  int size();

  /** Number of learners that {@code learner} may push to; 0 only where it is alone. */
  int degree(int learner);

  /**
   * One learner that {@code learner} may push to; each stands at one index alone, in a fixed order.
   *
   * @param index in [0, {@code degree(learner)})
   */
  int neighbour(int learner, int index);

  /** Whether a learner pushes to some neighbours more often than to others. */
  default boolean isWeighted() {
    return false;
  }

  /**
   * How often a learner pushes to its neighbour at {@code index}, beside its other neighbours;
   * above 0, and 1 for all where the graph is not weighted.
   */
  default double weight(int learner, int index) {
    return 1;
  }

  /**
   * Whether every learner may push to every other, as often to each. The exact law of staleness
   * holds on such a graph alone.
   */
  boolean isComplete();

  /** The same graph for learners that mix in rounds, with its mixing weights. */
  MixingRounds rounds();
}
