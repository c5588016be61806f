package dev.starling.topology;

/** Follows a {@link GraphSequence}. */
final class SequenceView implements CurrentGraph {
  private final ChangingTopology all;
  private Topology now;

  SequenceView(ChangingTopology all) {
    this.all = all;
    now = all;
  }

  @Override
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
