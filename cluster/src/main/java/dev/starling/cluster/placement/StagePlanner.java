package dev.starling.cluster.placement;

import dev.starling.cluster.measure.NodeStrength;
import dev.starling.learning.stage.StageFit;
import dev.starling.learning.stage.StageLoad;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Assigns the pipeline stages of each model replica to nodes. Plans are compared lexicographically,
 * preferring
 *
 * <ol>
 *   <li>fewer bytes in excess of the nodes' memory,
 *   <li>fewer replicas of the same stage on one node, which would be lost together,
 *   <li>a more even spread of stages over the nodes,
 *   <li>less use of a node's memory beyond {@link StageFit#SAFE_SHARE}, as a sum of squares,
 *   <li>a lower max T + (max T − min T), where T is the time that a replica's slowest node takes to
 *       run one micro-batch through each of its stages.
 * </ol>
 *
 * <p>Source: Ravnest, operations/genetic.py, which uses the first criterion and the difference term
 * of the last. Ravnest partitions each replica to fit its nodes and searches with a genetic
 * algorithm. Here all replicas are partitioned identically, so that corresponding stages can
 * gossip, and a local search moves and swaps stages until no change helps. Immutable.
 *
 * @param loads the load of each stage
 */
public record StagePlanner(List<StageLoad> loads, List<NodeStrength> nodes) {
  /** The node index of a learner that is not assigned yet. */
  public static final int OPEN = -1;

  /**
   * With more learners the greedy assignment is final, because a round of swaps takes cubic time.
   */
  private static final int MOST_SWAPPED = 128;

  /** Default bandwidth of a link whose speed is unknown: 1 Gbit/s. */
  private static final double USUAL_BYTES_PER_SECOND = 125e6;

  /**
   * Completes a partial plan.
   *
   * @param given for each learner the index of its fixed node, or {@link #OPEN}
   * @return a copy of {@code given} with a node for every learner
   */
  public int[] complete(int[] given) {
    int[] plan = given.clone();
    List<Integer> open =
        IntStream.range(0, plan.length)
            .filter(learner -> given[learner] == OPEN)
            .boxed()
            .sorted(Comparator.comparingLong(learner -> -loadOf(learner).memoryBytes()))
            .toList();
    for (int learner : open) {
      plan[learner] = 0;
      move(plan, learner);
    }
    boolean goesOn = plan.length <= MOST_SWAPPED;
    while (goesOn) {
      double[] before = cost(plan);
      for (int learner : open) {
        move(plan, learner);
        open.forEach(other -> swap(plan, learner, other));
      }
      goesOn = isBetter(plan, before);
    }
    return plan;
  }

  private void move(int[] plan, int learner) {
    for (int node = 0; node < nodes.size(); node++) {
      double[] before = cost(plan);
      int home = plan[learner];
      plan[learner] = node;
      plan[learner] = isBetter(plan, before) ? node : home;
    }
  }

  private void swap(int[] plan, int one, int other) {
    int[] swapped = plan.clone();
    swapped[one] = plan[other];
    swapped[other] = plan[one];
    if (isBetter(swapped, cost(plan))) {
      System.arraycopy(swapped, 0, plan, 0, plan.length);
    }
  }

  private boolean isBetter(int[] plan, double[] than) {
    return Arrays.compare(cost(plan), than) < 0;
  }

  private double[] cost(int[] plan) {
    int[][] held = new int[nodes.size()][loads.size()];
    for (int learner = 0; learner < plan.length; learner++) {
      if (plan[learner] != OPEN) {
        held[plan[learner]][learner % loads.size()]++;
      }
    }
    double[] seconds = new double[nodes.size()];
    double excessBytes = 0;
    double alike = 0;
    double crowding = 0;
    double tightness = 0;
    for (int node = 0; node < held.length; node++) {
      double bytes = 0;
      double all = 0;
      for (int stage = 0; stage < loads.size(); stage++) {
        double count = held[node][stage];
        bytes += count * loads.get(stage).memoryBytes();
        seconds[node] += count * seconds(loads.get(stage), nodes.get(node));
        alike += count * count;
        all += count;
      }
      excessBytes += Math.max(0, bytes - nodes.get(node).memoryBytes());
      crowding += all * all;
      double share = bytes / Math.max(1, nodes.get(node).memoryBytes());
      double unsafe = Math.max(0, share - StageFit.SAFE_SHARE);
      tightness += unsafe * unsafe;
    }
    return new double[] {excessBytes, alike, crowding, tightness, slowness(plan, seconds)};
  }

  private double slowness(int[] plan, double[] secondsByNode) {
    double[] copies = new double[plan.length / loads.size()];
    for (int learner = 0; learner < plan.length; learner++) {
      int copy = learner / loads.size();
      copies[copy] =
          Math.max(copies[copy], plan[learner] == OPEN ? 0 : secondsByNode[plan[learner]]);
    }
    Arrays.sort(copies);
    return 2 * copies[copies.length - 1] - copies[0];
  }

  private static double seconds(StageLoad load, NodeStrength node) {
    double link =
        node.linkBytesPerSecond() > 0 ? node.linkBytesPerSecond() : USUAL_BYTES_PER_SECOND;
    return load.operations() / node.operationsPerSecond() + load.sentBytes() / link;
  }

  private StageLoad loadOf(int learner) {
    return loads.get(learner % loads.size());
  }
}
