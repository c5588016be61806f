package dev.starling.topology;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Summary statistics of a graph and its mixing weights.
 *
 * @param peers out-degree for asynchronous pushes
 * @param reads in-degree per round, over the first rounds
 * @param isDirected whether some edge lacks its reverse
 * @param isSymmetric whether w_ij = w_ji
 * @param keepsMean whether every W is doubly stochastic, and so preserves the average model
 * @param period length of the schedule in rounds; 0 if each round is sampled anew
 * @param exactAfter rounds until all learners hold the exact average; 0 for never
 * @param vectors vectors that each learner must keep for exact averaging: 2 for CECA, otherwise 1
 * @param rho worst-case factor by which one period shrinks the consensus distance, or the mean
 *     factor per round if each round is sampled anew; NaN if the computation did not converge in
 *     time
 */
public record GraphFacts(
    Span peers,
    Span reads,
    boolean isDirected,
    boolean isSymmetric,
    boolean keepsMean,
    int period,
    int exactAfter,
    int vectors,
    double rho) {
  /** Budget of rows of W to inspect: 64 rounds, or fewer for large n. */
  private static final int MOST_ROWS = 10_000_000;

  private static final int MOST_ROUNDS = 64;

  /** Minimum and maximum over all learners. */
  public record Span(int least, int most) {
    private static Span of(int size, IntUnaryOperator count) {
      int[] counts = IntStream.range(0, size).map(count).toArray();
      return new Span(
          Arrays.stream(counts).min().orElseThrow(), Arrays.stream(counts).max().orElseThrow());
    }

    private Span and(Span other) {
      return new Span(Math.min(least, other.least), Math.max(most, other.most));
    }
  }

  /** Computes the statistics. Takes seconds for large graphs without a closed form. */
  public static GraphFacts of(Topology topology) {
    MixingRounds rounds = topology.rounds();
    int size = topology.size();
    Span peers = Span.of(size, topology::degree);
    boolean isPlain = rounds.period() == 1 && rounds.isSymmetric();
    boolean isCeca = rounds instanceof CecaRounds && !rounds.isExact();
    return new GraphFacts(
        peers,
        isPlain ? peers : reads(rounds),
        !rounds.isSymmetric() && isDirected(rounds),
        rounds.isSymmetric(),
        rounds.keepsMean(),
        rounds.period(),
        rounds.isExact() || isCeca ? rounds.period() : 0,
        isCeca ? 2 : 1,
        isCeca ? 0 : rho(rounds));
  }

  private static double rho(MixingRounds rounds) {
    return rounds.period() == 0
        ? SpectralGap.rhoPerRound(rounds)
        : SpectralGap.rho(rounds).orElse(Double.NaN);
  }

  private static int looked(MixingRounds rounds) {
    int most = Math.min(MOST_ROUNDS, 1 + MOST_ROWS / rounds.size());
    return rounds.period() == 0 ? most : Math.min(most, rounds.period());
  }

  private static Span reads(MixingRounds rounds) {
    return IntStream.range(0, looked(rounds))
        .mapToObj(round -> Span.of(rounds.size(), i -> rounds.row(i, round).degree()))
        .reduce(Span::and)
        .orElseThrow();
  }

  private static boolean isDirected(MixingRounds rounds) {
    return IntStream.range(0, looked(rounds))
        .anyMatch(round ->
            IntStream.range(0, rounds.size())
                .anyMatch(i ->
                    !Arrays.equals(
                        sorted(rounds.readers(i, round)),
                        sorted(rounds.row(i, round).neighbours()))));
  }

  private static int[] sorted(int... learners) {
    Arrays.sort(learners);
    return learners;
  }
}
