package dev.starling.topology;

import java.util.function.Supplier;

/** Rejection sampling of a random graph until it is connected. */
final class ConnectedDraw {
  /**
   * If fewer than one in this many samples is connected, the graph's parameters are probably wrong.
   */
  private static final int MAX_DRAWS = 100;

  private ConnectedDraw() {}

  /**
   * @param draw samples a new set of undirected edges
   * @param advice error text on how to make a connected graph more likely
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
