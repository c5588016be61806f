package dev.starling.algorithm;

import dev.starling.random.RandomStream;
import dev.starling.topology.MixingRounds;
import java.util.BitSet;

/**
 * Epidemic Learning, in its local form: each learner sends its model to s others, which it draws
 * anew in each round, and takes the mean of its own and those that came.
 *
 * <pre>  R_i = those who drew i      x_i ← (x_i + Σ_{j∈R_i} x_j) / (1 + |R_i|)</pre>
 *
 * <p>s is {@code algorithm.fanout-fraction} of the others, and at least 1. Some learners get more
 * models than others, so that the mean of all models stays where it is only in expectation. Source:
 * decentralizepy, node/EpidemicLearning; arXiv 2310.01972. There, learners tell all others whether
 * a model will come; here everyone works out from the seed who sends to whom.
 */
public final class EpidemicLearning extends RoundAlgorithm {
  public static final Setting FANOUT_FRACTION =
      Setting.ofDouble(
              "fanout-fraction",
              0.1,
              "(0, 1]",
              "Fraction of the other learners that get the model in a round; at least one does.")
          .withAlias("share");

  private final AlgorithmSettings settings;
  private final long seed;

  public EpidemicLearning(RoundSetup setup) {
    super(setup);
    settings = setup.settings();
    seed = setup.seed();
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int place) {
    return drawGraph(chosen.size(), settings, seed);
  }

  /** Returns the random graph of a run with that seed. */
  public static MixingRounds drawGraph(int learners, AlgorithmSettings settings, long seed) {
    double share = settings.getDouble(FANOUT_FRACTION);
    int others = learners - 1;
    int targets = (int) Math.min(others, Math.max(1, Math.round(share * others)));
    return new SendingRounds(learners, new Draw(learners, targets, seed));
  }

  /**
   * @param count of those whom each learner draws
   */
  private record Draw(int size, int count, long seed) implements SendingRounds.Targets {
    @Override
    public int[] of(int sender, long round) {
      RandomStream random = RandomStream.named(seed, "epidemic", round * size + sender);
      // Floyd's way to draw a set: all sets of that size are equally likely, and none is retried.
      BitSet drawn = new BitSet(size);
      for (int last = size - 1 - count; last < size - 1; last++) {
        int away = random.nextInt(last + 1);
        drawn.set(drawn.get(away) ? last : away);
      }
      return drawn.stream().map(away -> (sender + 1 + away) % size).toArray();
    }
  }
}
