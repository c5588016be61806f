package dev.starling.algorithm;

import dev.starling.random.RandomStream;
import dev.starling.topology.MixingRounds;

/**
 * Epidemic Learning, local variant: in each round every learner sends its model to s randomly
 * sampled peers, then averages its own model with those received.
 *
 * <pre>  R_i = learners that sampled i      x_i ← (x_i + Σ_{j∈R_i} x_j) / (1 + |R_i|)</pre>
 *
 * <p>s is {@code algorithm.fanout-fraction} of the other learners, at least 1. In-degrees vary, so
 * the average model is preserved only in expectation. Source: decentralizepy,
 * node/EpidemicLearning; arXiv 2310.01972. There, each learner tells all others whether to expect a
 * model; here all learners derive the graph from the shared seed.
 */
public final class EpidemicLearning extends RoundAlgorithm {
  public static final Setting FANOUT_FRACTION =
      Setting.ofDouble(
          "fanout-fraction",
          0.1,
          "(0, 1]",
          "Fraction of the other learners that get the model in a round; at least one does.");

  private final AlgorithmSettings settings;

  public EpidemicLearning(AlgorithmSetup setup) {
    super(setup, /* hasSchedule= */ true);
    settings = setup.settings();
  }

  @Override
  public MixingRounds graph(MixingRounds chosen, int place) {
    return drawGraph(chosen.size(), settings, seed());
  }

  /** Returns the random graph of a run with that seed. */
  public static MixingRounds drawGraph(int learners, AlgorithmSettings settings, long seed) {
    double share = settings.getDouble(FANOUT_FRACTION);
    int others = learners - 1;
    int targets = (int) Math.min(others, Math.max(1, Math.round(share * others)));
    return new SendingRounds(learners, new Draw(learners, targets, seed));
  }

  /**
   * @param count number of peers that each learner samples
   */
  private record Draw(int size, int count, long seed) implements SendingRounds.Targets {
    @Override
    public int[] of(int sender, long round) {
      RandomStream random = RandomStream.named(seed, "epidemic", round * size + sender);
      return NeighbourDraw.subset(size - 1, count, random)
          .map(offset -> (sender + 1 + offset) % size)
          .toArray();
    }
  }
}
