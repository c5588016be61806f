package dev.starling.topology;

import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The rate at which each learner's model reaches each other learner. A learner chooses its peer as
 * {@link PeerSelector} does, so the rate of an edge is the learner's gossip rate times the edge's
 * share of its weights. Immutable.
 */
public final class EdgeRates {
  /** A larger graph would take many seconds to sample. */
  public static final int MAX_EDGES = 2_000_000;

  /** The way in which a model travels when a learner has chosen a peer. */
  public enum Direction {
    PUSH,
    PULL,
    EXCHANGE
  }

  /** The edges that leave learner i are those from starts[i] up to starts[i + 1]. */
  private final int[] starts;

  private final int[] targets;
  private final double[] rates;

  private EdgeRates(Topology graph, Direction direction, IntToDoubleFunction gossipRate) {
    starts = new int[graph.size() + 1];
    forEachEdge(graph, direction, gossipRate, (from, to, rate) -> starts[from + 1]++);
    for (int learner = 0; learner < graph.size(); learner++) {
      starts[learner + 1] += starts[learner];
    }
    targets = new int[starts[graph.size()]];
    rates = new double[targets.length];
    int[] next = starts.clone();
    forEachEdge(
        graph,
        direction,
        gossipRate,
        (from, to, rate) -> {
          int edge = next[from]++;
          targets[edge] = to;
          rates[edge] = rate;
        });
  }

  /**
   * Returns the rates; empty if the graph has more than {@value #MAX_EDGES} directed edges.
   *
   * @param gossipRate by learner: the peers that it chooses per unit of time, without those whose
   *     message is lost; above 0
   */
  public static Optional<EdgeRates> of(
      Topology graph, Direction direction, IntToDoubleFunction gossipRate) {
    long edges = IntStream.range(0, graph.size()).mapToLong(graph::degree).sum();
    return edges > MAX_EDGES
        ? Optional.empty()
        : Optional.of(new EdgeRates(graph, direction, gossipRate));
  }

  int learners() {
    return starts.length - 1;
  }

  int edges() {
    return targets.length;
  }

  /** Returns the first edge that leaves {@code learner}, which may be {@link #learners()}. */
  int firstEdge(int learner) {
    return starts[learner];
  }

  int target(int edge) {
    return targets[edge];
  }

  double rate(int edge) {
    return rates[edge];
  }

  private interface EdgeVisitor {
    void visit(int from, int to, double rate);
  }

  private static void forEachEdge(
      Topology graph, Direction direction, IntToDoubleFunction gossipRate, EdgeVisitor visitor) {
    for (int learner = 0; learner < graph.size(); learner++) {
      int degree = graph.degree(learner);
      double weights = 0;
      for (int index = 0; index < degree; index++) {
        weights += graph.weight(learner, index);
      }
      double ratePerWeight = gossipRate.applyAsDouble(learner) / weights;
      for (int index = 0; index < degree; index++) {
        int peer = graph.neighbour(learner, index);
        double rate = ratePerWeight * graph.weight(learner, index);
        if (direction != Direction.PULL) {
          visitor.visit(learner, peer, rate);
        }
        if (direction != Direction.PUSH) {
          visitor.visit(peer, learner, rate);
        }
      }
    }
  }
}
