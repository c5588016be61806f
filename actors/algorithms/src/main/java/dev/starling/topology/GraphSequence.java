package dev.starling.topology;

import java.util.Arrays;
import java.util.List;

/**
 * A graph that changes at given rounds or times. The last round is followed by the first again; the
 * graph of the last time stays. Immutable.
 */
final class GraphSequence implements ChangingTopology, MixingRounds {
  /** The round or the nanosecond at which each graph begins, ascending from 0. */
  private final long[] starts;

  private final List<AdjacencyTopology> graphs;
  private final AdjacencyTopology union;
  private final boolean followsTime;
  private final int period;

  /**
   * @param period the number of rounds; ignored if the graph follows the time
   */
  GraphSequence(
      long[] starts,
      List<AdjacencyTopology> graphs,
      AdjacencyTopology union,
      boolean followsTime,
      int period) {
    this.starts = starts;
    this.graphs = graphs;
    this.union = union;
    this.followsTime = followsTime;
    this.period = followsTime ? graphs.size() : period;
  }

  @Override
  public Topology at(long round, long elapsedNs) {
    int found = Arrays.binarySearch(starts, followsTime ? Math.max(0, elapsedNs) : round % period);
    return graphs.get(found >= 0 ? found : -found - 2);
  }

  @Override
  public CurrentGraph follow() {
    return new SequenceView(this);
  }

  @Override
  public boolean followsTime() {
    return followsTime;
  }

  @Override
  public int size() {
    return union.size();
  }

  @Override
  public int degree(int learner) {
    return union.degree(learner);
  }

  @Override
  public int neighbour(int learner, int index) {
    return union.neighbour(learner, index);
  }

  /** If the graph follows the time, each of its states counts as one round. */
  @Override
  public MixingRounds rounds() {
    return this;
  }

  @Override
  public int period() {
    return period;
  }

  @Override
  public MixingRow row(int learner, long round) {
    return inRound(round).row(learner, 0);
  }

  @Override
  public int[] readers(int learner, long round) {
    return inRound(round).readers(learner, 0);
  }

  @Override
  public boolean isSymmetric() {
    return union.rounds().isSymmetric();
  }

  @Override
  public boolean keepsMean() {
    return graphs.stream().allMatch(graph -> graph.rounds().keepsMean());
  }

  private MixingRounds inRound(long round) {
    return (followsTime ? graphs.get((int) (round % period)) : at(round, 0)).rounds();
  }
}
