package dev.starling.topology;

import java.util.function.IntFunction;

/** Validation for callers that need a graph with finite-time exact averaging. Stateless. */
public final class ExactMean {
  private ExactMean() {}

  /**
   * Rejects a graph that reaches the average only asymptotically.
   *
   * @param name the graph's name, for the message
   * @param withLearners builds the same graph for another n, to find one that works
   * @throws IllegalArgumentException naming the nearest valid numbers of learners, or another graph
   */
  public static void require(String name, Topology topology, IntFunction<Topology> withLearners) {
    if (isExact(topology)) {
      return;
    }
    String start = "topology \"" + name + "\" comes near the mean of ";
    int size = topology.size();
    if (topology.rounds().period() < 2) {
      throw new IllegalArgumentException(
          start + size + " learners and never meets it; base-graph does, for any number");
    }
    int fewer = size - 1;
    while (!isExact(withLearners.apply(fewer))) {
      fewer--;
    }
    int more = size + 1;
    while (!isExact(withLearners.apply(more))) {
      more++;
    }
    throw new IllegalArgumentException(
        start
            + size
            + " learners and never meets it; nearest that do are "
            + fewer
            + " and "
            + more);
  }

  private static boolean isExact(Topology topology) {
    return topology.rounds().isExact() || topology.rounds() instanceof CecaRounds;
  }
}
