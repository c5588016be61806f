package dev.starling.topology;

import java.util.List;

/**
 * The {@link CecaRound} schedule for algorithms that mix a single vector: x is sent in place of u.
 * The average is then exact only for n = 2^τ, where u is never sent.
 *
 * @param rounds the rounds of one period; empty for one learner
 */
record CecaRounds(int size, List<CecaRound> rounds) implements MixingRounds {

  CecaRounds {
    rounds = List.copyOf(rounds);
  }

  /** Returns the topology for both synchronous and asynchronous gossip. */
  static Topology topology(int size, boolean isPaired) {
    CecaRounds rounds = new CecaRounds(size, CecaRound.of(size, isPaired));
    if (isPaired) {
      return ScheduledTopology.of(rounds);
    }
    int[] offsets = rounds.rounds.stream().mapToInt(round -> -round.offset()).toArray();
    return new CirculantTopology(size, rounds, offsets);
  }

  @Override
  public int period() {
    return Math.max(1, rounds.size());
  }

  @Override
  public MixingRow row(int learner, long round) {
    if (size == 1) {
      return MixingRow.alone();
    }
    CecaRound now = of(round);
    return MixingRow.equal(1 - now.keptX(), now.source(learner));
  }

  @Override
  public int[] readers(int learner, long round) {
    return size == 1 ? new int[0] : new int[] {of(round).target(learner)};
  }

  @Override
  public boolean isSymmetric() {
    return size <= 2 || rounds.get(0).isPaired();
  }

  @Override
  public boolean keepsMean() {
    return true;
  }

  @Override
  public boolean isExact() {
    return rounds.stream().allMatch(CecaRound::sendsX);
  }

  private CecaRound of(long round) {
    return rounds.get((int) (round % rounds.size()));
  }
}
