package dev.starling.gossiprate;

/**
 * Adapts the gossip of one node's learners to the links between machines. A pure decision:
 * measurements and their duration go in, a {@link NodeChoice} comes out. Used by one thread at a
 * time.
 */
public interface NodeController {

  /**
   * Adapts the plan to a new placement, keeping what is known about the link.
   *
   * @param machine this node's machine
   * @param hosted the number of learners on this node
   * @param threads the number of worker threads that they run on
   */
  NodeChoice place(Placement placement, int machine, int hosted, int threads);

  /** Returns whether a period that has lasted {@code elapsedNs} is long enough to decide on. */
  boolean isDue(NodeMeasurements measured, long elapsedNs);

  /** Decides on the next period from the last one, and clears {@code measured}. */
  NodeChoice decide(NodeMeasurements measured, long elapsedNs);
}
