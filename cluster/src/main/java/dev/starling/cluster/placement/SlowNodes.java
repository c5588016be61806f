package dev.starling.cluster.placement;

import java.util.Comparator;
import java.util.List;

/**
 * Which nodes a run is better off without. Learners with natural clocks go at the pace of the
 * slowest, and a node that is slow at steps is as slow at mixing, so that even one learner there
 * holds all up. Pure.
 */
public final class SlowNodes {
  /** Far more than what a fifth of a second of measuring differs by on machines that are alike. */
  private static final double LEAST_TIMES_SLOWER = 4;

  /** Less is not worth the memory of a node. */
  private static final double LEAST_GAIN = 2;

  private SlowNodes() {}

  /**
   * A node that could hold learners.
   *
   * @param operationsPerSecond of one lane; 0 where that was not measured
   */
  public record Node(String address, int lanes, double operationsPerSecond) {}

  /** Those to be spared, never all; none unless every node was measured. */
  public static List<Node> among(List<Node> nodes, int learners) {
    if (nodes.stream().anyMatch(node -> node.operationsPerSecond() == 0)) {
      return List.of();
    }
    List<Node> bySpeed =
        nodes.stream()
            .sorted(Comparator.comparingDouble(Node::operationsPerSecond).reversed())
            .toList();
    int best = bySpeed.size();
    double shortest = turn(bySpeed, learners) / LEAST_GAIN;
    for (int kept = best - 1; kept > 0 && isSlow(bySpeed.get(kept), bySpeed.get(0)); kept--) {
      double turn = turn(bySpeed.subList(0, kept), learners);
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

  /** Seconds until every learner has made one operation, where all nodes hold as many. */
  private static double turn(List<Node> nodes, int learners) {
    double each = Math.ceil((double) learners / nodes.size());
    return nodes.stream()
        .mapToDouble(node -> Math.ceil(each / node.lanes()) / node.operationsPerSecond())
        .max()
        .orElse(0);
  }
}
