package dev.starling.topology;

import java.util.function.IntFunction;

/** For whom only a graph will do after whose rounds all learners hold the exact mean. Stateless. */
public final class ExactMean {
  private ExactMean() {}

  /**
   * Refuses a graph that only comes near the mean.
   *
   * @param name what the graph is called
   * @param withLearners the same graph for other numbers of learners, to find one that works
   * @throws IllegalArgumentException naming the nearest numbers of learners, or another graph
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
