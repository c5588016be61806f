package dev.starling.topology;

import java.util.function.Supplier;

/** Draws a graph again until every learner can be reached from every other. */
final class ConnectedDraw {
  /** Where less than one draw in so many is connected, another graph is meant. */
  private static final int MAX_DRAWS = 100;

  private ConnectedDraw() {}

  /**
   * @param draw the edges of a new draw, each going both ways
   * @param advice what would be connected more often
   */
  static Topology of(int size, Supplier<EdgeList> draw, String advice) {
    for (int draws = 0; draws < MAX_DRAWS; draws++) {
      AdjacencyTopology topology = AdjacencyTopology.undirected(size, draw.get());
      if (topology.firstUnreached() < 0) {
        return topology;
      }
    }
    throw new IllegalArgumentException(
        "none of " + MAX_DRAWS + " draws connected all " + size + " learners; " + advice);
  }
}
