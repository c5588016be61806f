package dev.starling.topology;

import java.util.Arrays;
import java.util.stream.IntStream;

/** A static graph stored as adjacency lists. */
final class AdjacencyTopology implements Topology {
  private final EdgeTable pushes;
  private final EdgeTable reads;
  private final MixingRounds rounds;

  private AdjacencyTopology(EdgeTable pushes, EdgeTable reads) {
    this.pushes = pushes;
    this.reads = reads;
    rounds = new TableRounds(reads, pushes);
  }

  /** Builds an undirected graph; the orientation of the given edges is ignored. */
  static AdjacencyTopology undirected(int size, EdgeList edges) {
    EdgeTable table = EdgeTableBuilder.bothWays(size, edges);
    return new AdjacencyTopology(table, table);
  }

  /** Builds a directed graph, in which an edge's first learner may push to its second. */
  static AdjacencyTopology directed(int size, EdgeList edges) {
    return new AdjacencyTopology(
        EdgeTableBuilder.forwards(size, edges), EdgeTableBuilder.backwards(size, edges));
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
    EdgeTable table = new EdgeTable(starts, Arrays.copyOf(neighbours, starts[rounds.size()]), null);
    return new AdjacencyTopology(table, table);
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
    return pushes.size();
  }

  @Override
  public int degree(int learner) {
    return pushes.degree(learner);
  }

  @Override
  public int neighbour(int learner, int index) {
    return pushes.neighbour(learner, index);
  }

  @Override
  public boolean isWeighted() {
    return pushes.isWeighted();
  }

  @Override
  public double weight(int learner, int index) {
    CompleteTopology.checkIndex("neighbour", index, degree(learner));
    return pushes.weight(learner, index);
  }

  @Override
  public boolean isComplete() {
    return pushes.isComplete() && !isWeighted();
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
    int unreached = pushes.firstUnreached();
    return unreached < 0 && reads != pushes ? reads.firstUnreached() : unreached;
  }

  /** Returns whether a path leads from learner 0 to every other learner. */
  boolean reachesAllFromFirst() {
    return pushes.firstUnreached() < 0;
  }
}
