package dev.starling.topology;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * What can be said of a graph and its mixing weights.
 *
 * @param peers how many one may push to on its own clock
 * @param reads how many one reads in a round, of the first rounds
 * @param isDirected whether somebody reads one that does not read it
 * @param isSymmetric whether weights are the same both ways
 * @param keepsMean whether no round moves the mean of all models
 * @param period rounds after which they begin again; 0 where each is drawn anew
 * @param exactAfter rounds after which all hold the exact mean; 0 for never
 * @param vectors how many vectors each learner has to keep for that: 2 for CECA, else 1
 * @param rho how much a period leaves at most of the spread around the mean; where each round is
 *     drawn anew, how much one leaves on average; NaN where that was not found in time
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
  /** Rows of W that are looked at: 64 rounds, fewer where learners are many. */
  private static final int MOST_ROWS = 10_000_000;

  private static final int MOST_ROUNDS = 64;

  /** Fewest and most over all learners. */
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

  /** Takes seconds for large graphs without a closed form. */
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
        ? DrawnRate.perRound(rounds)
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
        .anyMatch(
            round ->
                IntStream.range(0, rounds.size())
                    .anyMatch(
                        i ->
                            !Arrays.equals(
                                sorted(rounds.readers(i, round)),
                                sorted(rounds.row(i, round).neighbours()))));
  }

  private static int[] sorted(int... learners) {
    Arrays.sort(learners);
    return learners;
  }
}
