package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.BitSet;

/**
 * Samples the target of a push from the live neighbours: uniformly, or in proportion to the edge
 * weights on a weighted graph. Stateless and allocation-free.
 */
public final class PeerSelector {
  /**
   * Rejection-sampling attempts before falling back to counting the live neighbours. If all are
   * live the first attempt succeeds; if half are, the fallback runs once in 2¹⁶ calls.
   */
  private static final int BLIND_DRAWS = 16;

  private final Topology topology;

  public PeerSelector(Topology topology) {
    this.topology = topology;
  }

  /**
   * Samples a neighbour of {@code learner}. Equivalent to {@link #select(int, BitSet,
   * RandomStream)} with all neighbours live.
   *
   * @return the peer, or −1 if there is no neighbour
   */
  public int select(int learner, RandomStream peers) {
    if (topology.isWeighted()) {
      return weighted(learner, null, peers);
    }
    int degree = topology.degree(learner);
    return degree == 0 ? -1 : topology.neighbour(learner, peers.nextInt(degree));
  }

  /**
   * Samples a live neighbour of {@code learner}. The number of values consumed from {@code peers}
   * depends on {@code live}.
   *
   * @param live the currently reachable learners; the learner's own bit is ignored
   * @return the peer, or −1 if no neighbour is live
   */
  public int select(int learner, BitSet live, RandomStream peers) {
    if (topology.isWeighted()) {
      return weighted(learner, live, peers);
    }
    int degree = topology.degree(learner);
    for (int draw = 0; degree > 0 && draw < BLIND_DRAWS; draw++) {
      int peer = topology.neighbour(learner, peers.nextInt(degree));
      if (live.get(peer)) {
        return peer;
      }
    }
    int liveCount = countLive(learner, degree, live);
    return liveCount == 0 ? -1 : liveNeighbour(learner, live, peers.nextInt(liveCount));
  }

  /**
   * Predicts the most likely next result of {@code select}, assuming that neighbour is live,
   * without advancing {@code peers}.
   *
   * @return −1 if there is no neighbour, or if the graph is weighted, where predicting is expensive
   */
  public int likely(int learner, RandomStream peers) {
    int degree = topology.degree(learner);
    return degree == 0 || topology.isWeighted()
        ? -1
        : topology.neighbour(learner, peers.likelyInt(degree));
  }

  /**
   * @param live null if all learners are live
   */
  private int weighted(int learner, BitSet live, RandomStream peers) {
    int degree = topology.degree(learner);
    double sum = 0;
    for (int index = 0; index < degree; index++) {
      sum += weight(learner, index, live);
    }
    double left = sum == 0 ? 0 : peers.nextDouble() * sum;
    int chosen = -1;
    for (int index = 0; index < degree && left >= 0; index++) {
      double weight = weight(learner, index, live);
      left -= weight;
      chosen = weight > 0 ? topology.neighbour(learner, index) : chosen;
    }
    return chosen;
  }

  /** Returns the edge's weight, or 0 if the neighbour is not live. */
  private double weight(int learner, int index, BitSet live) {
    return live == null || live.get(topology.neighbour(learner, index))
        ? topology.weight(learner, index)
        : 0;
  }

  private int countLive(int learner, int degree, BitSet live) {
    int count = 0;
    for (int index = 0; index < degree; index++) {
      if (live.get(topology.neighbour(learner, index))) {
        count++;
      }
    }
    return count;
  }

  /** Returns the live neighbour with the given zero-based rank. */
  private int liveNeighbour(int learner, BitSet live, int rank) {
    int passed = 0;
    for (int index = 0; ; index++) {
      int peer = topology.neighbour(learner, index);
      if (live.get(peer) && passed++ == rank) {
        return peer;
      }
    }
  }
}
