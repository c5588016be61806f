package dev.starling.algorithm;

import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Rounds in which each learner sends its model to some others, and takes the mean of its own and
 * those that came. All learners work out from the seed who sends to whom. Any number of threads may
 * use one.
 *
 * @param size number of learners
 */
record SendingRounds(int size, Targets targets) implements MixingRounds {
  private static final SharedDraws<int[][]> SENDERS = new SharedDraws<>();

  /**
   * To whom learners send. A record does best: learners of one process with equal ones work out a
   * round together.
   */
  @FunctionalInterface
  interface Targets {
    /**
     * Those to whom {@code sender} sends in a round, each once and not itself; for all the same.
     */
    int[] of(int sender, long round);
  }

  @Override
  public MixingRow row(int learner, long round) {
    int[] senders = SENDERS.of(this, round, this::senders)[learner];
    return MixingRow.equal(1.0 / (senders.length + 1), senders);
  }

  private int[][] senders(long round) {
    List<List<Integer>> senders = new ArrayList<>();
    IntStream.range(0, size).forEach(learner -> senders.add(new ArrayList<>()));
    for (int sender = 0; sender < size; sender++) {
      for (int reader : readers(sender, round)) {
        senders.get(reader).add(sender);
      }
    }
    return senders.stream()
        .map(each -> each.stream().mapToInt(Integer::intValue).toArray())
        .toArray(int[][]::new);
  }

  @Override
  public int[] readers(int learner, long round) {
    return targets.of(learner, round);
  }

  @Override
  public boolean isSymmetric() {
    return false;
  }

  /** Whoever sends to those that get little else counts for more. */
  @Override
  public boolean keepsMean() {
    return false;
  }
}
