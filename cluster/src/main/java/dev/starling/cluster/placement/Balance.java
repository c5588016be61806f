package dev.starling.cluster.placement;

import java.util.Map;

/**
 * Chooses the nodes of learners that can run anywhere. Nodes are numbered from 0. Not thread-safe.
 */
public interface Balance {
  /**
   * Returns a balance in which no learner has a node.
   *
   * @param lanes the number of lanes of each node
   * @param followsLanes whether the nodes' shares are proportional to their lanes, or else equal
   */
  static Balance of(int learners, int[] lanes, boolean followsLanes) {
    return followsLanes ? new LaneBalance(learners, lanes) : new EqualBalance(lanes.length);
  }

  /** Records the node of a learner that had none. */
  void put(int learner, int node);

  /** Returns the best node for a learner that has none. */
  int nodeFor(int learner);

  /** Moves up to {@code limit} learners to less loaded nodes, and returns the new node of each. */
  Map<Integer, Integer> rebalance(int limit);
}
