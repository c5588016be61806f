package dev.starling.algorithm;

import dev.starling.random.RandomStream;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * FedPBC: the learners that participate in a round average their models; the others keep their own
 * and continue training.
 *
 * <pre>  A = participants      x_i ← (1/|A|)·Σ_{j∈A} x_j for i in A</pre>
 *
 * <p>The average model is preserved however rarely some learners participate, whereas a server that
 * broadcasts the average to everyone biases it towards frequent participants. Participation is
 * sampled in each round, with a probability that is linear in the learner's index, from {@code
 * algorithm.min-participation} for the first to {@code algorithm.participation} for the last.
 * Source: mingxiang12/FedPBC. There is no server here: the participants mix directly.
 */
public final class ImplicitGossip extends RoundAlgorithm {
  public static final Setting PARTICIPATION =
      Setting.ofDouble(
          "participation", 0.5, "(0, 1]", "Probability that a learner takes part in a round.");

  public static final Setting MIN_PARTICIPATION =
      Setting.ofDouble(
              "min-participation",
              0.5,
              "(0, 1]",
              "That probability for the first learner; it changes linearly to participation for the last.")
          .withFallback(PARTICIPATION);

  private static final SharedDraws<int[]> DRAWN = new SharedDraws<>();

  private final AlgorithmSettings settings;

  public ImplicitGossip(AlgorithmSetup setup) {
    super(setup, /* hasSchedule= */ true);
    settings = setup.settings();
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int place) {
    return new Reached(
        chosen.size(),
        settings.getDouble(MIN_PARTICIPATION),
        settings.getDouble(PARTICIPATION),
        seed());
  }

  private record Reached(int size, double first, double last, long seed) implements MixingRounds {
    /** Returns the participants A, in ascending order. */
    private int[] in(long round) {
      return DRAWN.of(this, round, this::draw);
    }

    private int[] draw(long round) {
      RandomStream random = RandomStream.named(seed, "reached", round);
      return IntStream.range(0, size)
          .filter(learner -> random.nextDouble() < chance(learner))
          .toArray();
    }

    private double chance(int learner) {
      return first + (last - first) * learner / Math.max(1, size - 1);
    }

    @Override
    public MixingRow row(int learner, long round) {
      int[] others = readers(learner, round);
      return MixingRow.equal(1.0 / (others.length + 1), others);
    }

    @Override
    public int[] readers(int learner, long round) {
      int[] reached = in(round);
      return Arrays.binarySearch(reached, learner) >= 0
          ? IntStream.of(reached).filter(each -> each != learner).toArray()
          : new int[0];
    }

    @Override
    public boolean isSymmetric() {
      return true;
    }
  }
}
