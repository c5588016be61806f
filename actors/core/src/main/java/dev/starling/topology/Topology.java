package dev.starling.topology;

/**
 * The communication graph over the learners 0 to {@link #size()} − 1, without self-loops.
 * Asynchronous learners push to their neighbours; they share no round counter, so for them a
 * built-in time-varying graph is the union of its rounds. Synchronous learners read each other
 * according to {@link #rounds()}. On a directed graph, i pushes to j if and only if j reads i in
 * some round; an exchange starts in that direction, and its reply returns along the same edge.
 * Immutable and thread-safe.
 */
public interface Topology {

  /** Returns the complete graph, on which every learner may push to every other. */
  static Topology complete(int learners) {
    return new CompleteTopology(learners);
  }

  /** Returns the number of learners, at least 1. */
  int size();

  /**
   * Returns the number of peers that {@code learner} may push to; 0 only if it is the sole learner,
   * or the graph {@link #changes}.
   */
  int degree(int learner);

  /**
   * Returns a peer that {@code learner} may push to. Neighbours are distinct and have a fixed
   * order.
   *
   * @param index in [0, {@code degree(learner)})
   */
  int neighbour(int learner, int index);

  /** Returns whether a learner pushes to some neighbours more often than to others. */
  default boolean isWeighted() {
    return false;
  }

  /**
   * Returns the relative probability of pushing to the neighbour at {@code index}; above 0, and 1
   * on an unweighted graph.
   */
  default double weight(int learner, int index) {
    return 1;
  }

  /**
   * Returns whether the graph is complete and unweighted. The log n law of staleness holds only on
   * such a graph.
   */
  boolean isComplete();

  /** Returns whether this is a {@link ChangingTopology}, or a view of one. */
  default boolean changes() {
    return false;
  }

  /** Returns the graph's mixing matrices for synchronous gossip. */
  MixingRounds rounds();
}
