package dev.starling.cluster.placement;

import dev.starling.cluster.measure.NodeStrength;
import dev.starling.learning.stage.StageLoad;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Decides which nodes hold a copy of the model together, and which has which stage. Of two plans
 * the better has, in this order,
 *
 * <ol>
 *   <li>fewer bytes beyond the memory of nodes,
 *   <li>fewer like stages on one node, which would be lost together,
 *   <li>stages spread more evenly over the nodes,
 *   <li>less of max T + (max T − min T), with T the time that the slowest node of a copy takes for
 *       a pass of each of its stages.
 * </ol>
 *
 * <p>Source: Ravnest, operations/genetic.py, which has the first and the difference of the last. It
 * cuts each copy to fit its nodes and searches by a genetic algorithm; here all copies are cut
 * alike, so that like stages can gossip, and stages are moved and swapped while that helps.
 * Immutable.
 *
 * @param loads by stage
 */
public record StagePlanner(List<StageLoad> loads, List<NodeStrength> nodes) {
  /** Stands for the node of a learner that has none yet. */
  public static final int OPEN = -1;

  /** With more learners each stays where it was put first: a round of swaps costs their cube. */
  private static final int MOST_SWAPPED = 128;

  /** Of a link that does not tell its speed: a gigabit. */
  private static final double USUAL_BYTES_PER_SECOND = 125e6;

  /**
   * @param given for each learner the index of its node, where it stays, or {@link #OPEN}
   * @return the same, with a node for each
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
    }
    return new double[] {excessBytes, alike, crowding, slowness(plan, seconds)};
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
