package dev.starling.topology;

/**
 * One learner's view of a {@link ChangingTopology}: the edges that exist now, and all of them until
 * the learner starts. Unlike other topologies it is mutable, and used by the learner's thread.
 */
public final class CurrentGraph implements Topology {
  private final ChangingTopology all;
  private Topology now;

  public CurrentGraph(ChangingTopology all) {
    this.all = all;
    now = all;
  }

  /** See {@link ChangingTopology#at}. */
  public void advanceTo(long round, long elapsedNs) {
    now = all.at(round, elapsedNs);
  }

  @Override
  public boolean changes() {
    return true;
  }

  @Override
  public int size() {
    return all.size();
  }

  @Override
  public int degree(int learner) {
    return now.degree(learner);
  }

  @Override
  public int neighbour(int learner, int index) {
    return now.neighbour(learner, index);
  }

  @Override
  public boolean isWeighted() {
    return now.isWeighted();
  }

  @Override
  public double weight(int learner, int index) {
    return now.weight(learner, index);
  }

  @Override
  public boolean isComplete() {
    return false;
  }

  @Override
  public MixingRounds rounds() {
    return all.rounds();
  }
}
