package dev.starling.topology;

/**
 * A graph that changes with the round or with the time, for all algorithms. As a {@link Topology},
 * it is the union of all edges that ever exist; a learner follows it with a {@link CurrentGraph}.
 */
public interface ChangingTopology extends Topology {
  /**
   * Returns the edges that exist at a moment, among which a learner may have none.
   *
   * @param round the updates that the asking learner has made
   * @param elapsedNs the time since the run began
   */
  Topology at(long round, long elapsedNs);

  /** Returns a new view for one learner. */
  CurrentGraph follow();

  /** Returns whether the time decides, on which synchronous learners could not agree. */
  boolean followsTime();

  @Override
  default boolean isComplete() {
    return false;
  }

  @Override
  default boolean changes() {
    return true;
  }
}
