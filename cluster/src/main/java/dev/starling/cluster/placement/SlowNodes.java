package dev.starling.cluster.placement;

import java.util.Comparator;
import java.util.List;

/**
 * Selects the straggler nodes that a run is faster without. Learners with natural clocks advance at
 * the pace of the slowest, and a node that steps slowly also mixes slowly, so even one learner on
 * it delays all others. Pure.
 *
 * <p>Nodes on different machines are benchmarked before a run. The run still waits for an excluded
 * node to load the data. No node is excluded in a run with node-local data or paced clocks, nor
 * with {@code clock.lead = 0} under algorithms other than {@code primal-gossip}.
 */
public final class SlowNodes {
  /** Far above the noise of a 0.2 s benchmark between identical machines. */
  private static final double LEAST_TIMES_SLOWER = 4;

  /** A smaller speedup is not worth giving up a node's memory. */
  private static final double LEAST_GAIN = 2;

  private SlowNodes() {}

  /**
   * A node that could host learners.
   *
   * @param operationsPerSecond throughput of one lane; 0 if not measured
   */
  public record Node(String address, int lanes, double operationsPerSecond) {}

  /**
   * Returns the nodes to exclude: never all, and none unless every node was benchmarked.
   *
   * @param isSpread whether learners are placed in proportion to the lanes, and not equally per
   *     node
   */
  public static List<Node> among(List<Node> nodes, int learners, boolean isSpread) {
    if (nodes.stream().anyMatch(node -> node.operationsPerSecond() == 0)) {
      return List.of();
    }
    List<Node> bySpeed =
        nodes.stream()
            .sorted(Comparator.comparingDouble(Node::operationsPerSecond).reversed())
            .toList();
    int best = bySpeed.size();
    double shortest = turn(bySpeed, learners, isSpread) / LEAST_GAIN;
    for (int kept = best - 1; kept > 0 && isSlow(bySpeed.get(kept), bySpeed.get(0)); kept--) {
      double turn = turn(bySpeed.subList(0, kept), learners, isSpread);
      if (turn < shortest) {
        shortest = turn;
        best = kept;
      }
    }
    return bySpeed.subList(best, bySpeed.size());
  }

  private static boolean isSlow(Node node, Node fastest) {
    return LEAST_TIMES_SLOWER * node.operationsPerSecond() < fastest.operationsPerSecond();
  }

  /** Returns the seconds until every learner has done one operation. */
  private static double turn(List<Node> nodes, int learners, boolean isSpread) {
    double perLane = (double) learners / nodes.stream().mapToInt(Node::lanes).sum();
    double each = Math.ceil((double) learners / nodes.size());
    return nodes.stream()
        .mapToDouble(node ->
            Math.ceil(isSpread ? perLane : each / node.lanes()) / node.operationsPerSecond())
        .max()
        .orElse(0);
  }
}
