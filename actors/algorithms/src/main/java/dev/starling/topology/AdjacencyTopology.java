package dev.starling.topology;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * A static graph, stored as adjacency lists in compressed sparse row (CSR) form: the sorted
 * neighbours of learner i occupy positions {@code starts[i]} to {@code starts[i + 1]} of one array.
 * Immutable.
 */
final class AdjacencyTopology implements Topology {
  private final int[] starts;
  private final int[] neighbours;

  /** Null if all weights are 1. */
  private final double[] weights;

  /** The graph with all edges reversed; this one if it is undirected. */
  private final AdjacencyTopology reads;

  private final MixingRounds rounds;

  /**
   * Takes ownership of the arrays.
   *
   * @param reversed null for an undirected graph
   */
  AdjacencyTopology(int[] starts, int[] neighbours, double[] weights, AdjacencyTopology reversed) {
    this.starts = starts;
    this.neighbours = neighbours;
    this.weights = weights;
    reads = reversed == null ? this : reversed;
    rounds = new TableRounds(reads, this);
  }

  /** Builds an undirected graph; the orientation of the given edges is ignored. */
  static AdjacencyTopology undirected(int size, EdgeList edges) {
    return EdgeTableBuilder.of(size, edges, true, true).build(null);
  }

  /** Builds a directed graph, in which an edge's first learner may push to its second. */
  static AdjacencyTopology directed(int size, EdgeList edges) {
    AdjacencyTopology reversed = EdgeTableBuilder.of(size, edges, false, true).build(null);
    return EdgeTableBuilder.of(size, edges, true, false).build(reversed);
  }

  /**
   * Builds the union graph of one period: a learner may push to every learner that reads it in some
   * round.
   */
  static AdjacencyTopology union(MixingRounds rounds) {
    int[] starts = new int[rounds.size() + 1];
    int[] neighbours = new int[rounds.size()];
    for (int learner = 0; learner < rounds.size(); learner++) {
      int[] readers = readers(rounds, learner);
      EdgeList.requireRoom((double) starts[learner] + readers.length);
      int end = starts[learner] + readers.length;
      if (end > neighbours.length) {
        neighbours = Arrays.copyOf(neighbours, end + end / 2);
      }
      System.arraycopy(readers, 0, neighbours, starts[learner], readers.length);
      starts[learner + 1] = end;
    }
    return new AdjacencyTopology(
        starts, Arrays.copyOf(neighbours, starts[rounds.size()]), null, null);
  }

  /** Returns the distinct readers of {@code learner} over one period, in ascending order. */
  private static int[] readers(MixingRounds rounds, int learner) {
    return IntStream.range(0, rounds.period())
        .flatMap(round -> Arrays.stream(rounds.readers(learner, round)))
        .sorted()
        .distinct()
        .toArray();
  }

  @Override
  public int size() {
    return starts.length - 1;
  }

  @Override
  public int degree(int learner) {
    CompleteTopology.checkIndex("learner", learner, size());
    return starts[learner + 1] - starts[learner];
  }

  @Override
  public int neighbour(int learner, int index) {
    CompleteTopology.checkIndex("neighbour", index, degree(learner));
    return neighbours[starts[learner] + index];
  }

  int[] neighbours(int learner) {
    return Arrays.copyOfRange(neighbours, starts[learner], starts[learner + 1]);
  }

  @Override
  public double weight(int learner, int index) {
    CompleteTopology.checkIndex("neighbour", index, degree(learner));
    return weights == null ? 1 : weights[starts[learner] + index];
  }

  /** Returns the weighted degree of {@code learner}. */
  double sum(int learner) {
    if (weights == null) {
      return degree(learner);
    }
    double sum = 0;
    for (int at = starts[learner]; at < starts[learner + 1]; at++) {
      sum += weights[at];
    }
    return sum;
  }

  @Override
  public boolean isWeighted() {
    return weights != null;
  }

  @Override
  public boolean isComplete() {
    long size = size();
    return neighbours.length == size * (size - 1) && !isWeighted();
  }

  @Override
  public MixingRounds rounds() {
    return rounds;
  }

  /**
   * Returns the lowest learner that is unreachable from learner 0 or, failing that, cannot reach
   * it; −1 if the graph is strongly connected.
   */
  int firstUnreached() {
    int unreached = firstUnreachedFromFirst();
    return unreached < 0 && reads != this ? reads.firstUnreachedFromFirst() : unreached;
  }

  /** Returns whether a path leads from learner 0 to every other learner. */
  boolean reachesAllFromFirst() {
    return firstUnreachedFromFirst() < 0;
  }

  /** Returns the lowest learner that is unreachable from learner 0; −1 if all are reachable. */
  private int firstUnreachedFromFirst() {
    BitSet reached = new BitSet(size());
    int[] queue = new int[size()];
    reached.set(0);
    int tail = 1;
    for (int head = 0; head < tail; head++) {
      int learner = queue[head];
      for (int at = starts[learner]; at < starts[learner + 1]; at++) {
        if (!reached.get(neighbours[at])) {
          reached.set(neighbours[at]);
          queue[tail++] = neighbours[at];
        }
      }
    }
    int unreached = reached.nextClearBit(0);
    return unreached < size() ? unreached : -1;
  }
}
