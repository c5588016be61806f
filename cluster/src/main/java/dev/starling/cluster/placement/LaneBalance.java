package dev.starling.cluster.placement;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Chooses nodes for learners so that as few as possible share a lane, and the nodes' shares are
 * proportional to their lanes. On a node with L lanes, learner i runs on lane i mod L. A run
 * therefore starts with a block of consecutive learners on each node. After a node has come or
 * gone, learners are placed greedily, since restoring the blocks would move most of them. Not
 * thread-safe.
 */
final class LaneBalance implements Balance {
  private static final int NOWHERE = -1;

  private final int[] lanes;
  private final int[] nodeByLearner;
  private final int[] nodeLoads;
  private final int[][] laneLoads;

  /**
   * @param lanes the number of lanes of each node
   */
  LaneBalance(int learners, int... lanes) {
    this.lanes = lanes.clone();
    nodeByLearner = new int[learners];
    Arrays.fill(nodeByLearner, NOWHERE);
    nodeLoads = new int[lanes.length];
    laneLoads = Arrays.stream(lanes).mapToObj(int[]::new).toArray(int[][]::new);
  }

  @Override
  public void put(int learner, int node) {
    nodeByLearner[learner] = node;
    count(learner, node, 1);
  }

  @Override
  public int nodeFor(int learner) {
    int[] blocks = blocks();
    boolean areBlocksIntact =
        IntStream.range(0, blocks.length)
            .allMatch(
                each -> nodeByLearner[each] == NOWHERE || nodeByLearner[each] == blocks[each]);
    return areBlocksIntact ? blocks[learner] : least(byLoad(learner));
  }

  /**
   * Moves up to {@code limit} learners, each to a less loaded lane or node; none while a learner
   * lacks a node. No node both gives and takes learners in one call, because it would hold the rows
   * of both during the moves. A further call makes the moves that this rule defers.
   *
   * @return the new node of each moved learner
   */
  @Override
  public Map<Integer, Integer> rebalance(int limit) {
    Map<Integer, Integer> moves = new HashMap<>();
    if (Arrays.stream(nodeByLearner).noneMatch(node -> node == NOWHERE)) {
      // Learners that share a lane go first, because their moves add speed.
      BitSet givers = new BitSet();
      move(2, limit, moves, givers);
      move(1, limit, moves, givers);
    }
    return moves;
  }

  private void move(int minLaneLoad, int limit, Map<Integer, Integer> moves, BitSet givers) {
    for (int learner = 0; learner < nodeByLearner.length && moves.size() < limit; learner++) {
      int node = nodeByLearner[learner];
      if (laneLoad(learner, node) >= minLaneLoad && !moves.containsValue(node)) {
        count(learner, node, -1);
        int best = least(byLoad(learner));
        if (byLoad(learner).compare(best, node) < 0 && !givers.get(best)) {
          givers.set(node);
          node = best;
          moves.put(learner, node);
        }
        put(learner, node);
      }
    }
  }

  /** Apportions by Adams's method, which gives every node a learner before any gets two. */
  private int[] blocks() {
    int[] shares = new int[lanes.length];
    int[] blocks = new int[nodeByLearner.length];
    for (int learner = 0; learner < blocks.length; learner++) {
      blocks[learner] = least(perLane(shares));
      shares[blocks[learner]]++;
    }
    Arrays.sort(blocks);
    return blocks;
  }

  private Comparator<Integer> byLoad(int learner) {
    return Comparator.<Integer>comparingInt(node -> laneLoad(learner, node))
        .thenComparing(perLane(nodeLoads));
  }

  private Comparator<Integer> perLane(int[] loads) {
    return Comparator.comparingDouble(node -> (double) loads[node] / lanes[node]);
  }

  /** Breaks a tie in favour of the node with more lanes. */
  private int least(Comparator<Integer> order) {
    return IntStream.range(0, lanes.length)
        .boxed()
        .min(order.thenComparingInt(node -> -lanes[node]))
        .orElseThrow();
  }

  private int laneLoad(int learner, int node) {
    return laneLoads[node][learner % lanes[node]];
  }

  private void count(int learner, int node, int change) {
    nodeLoads[node] += change;
    laneLoads[node][learner % lanes[node]] += change;
  }
}
