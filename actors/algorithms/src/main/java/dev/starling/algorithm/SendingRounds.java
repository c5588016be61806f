package dev.starling.algorithm;

import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A time-varying directed graph defined by its senders: each learner pushes its model to some peers
 * and averages its own with those received. All learners derive the edges from the shared seed.
 * Thread-safe.
 *
 * @param size number of learners
 */
record SendingRounds(int size, Targets targets) implements MixingRounds {
  private static final SharedDraws<int[][]> SENDERS = new SharedDraws<>();

  /**
   * Chooses each sender's targets. Prefer a record: learners in one process share the computation
   * of a round if their instances are equal.
   */
  @FunctionalInterface
  interface Targets {
    /**
     * Returns the distinct targets of {@code sender} in a round, excluding itself. All learners
     * must get the same result.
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
}
