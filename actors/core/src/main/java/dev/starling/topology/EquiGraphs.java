package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Graphs whose rate of mixing does not depend on n when their degree grows as ln n, or is 1 and
 * drawn anew each round. Source: EquiTopo (arXiv 2210.07881).
 *
 * <p>A(u) = (1/n)·I + ((n−1)/n)·P(u), where P(u) reads i + u; the mean of A(u) over u = 1 … n−1 is
 * J. M offsets are drawn with replacement. Where we depart: offsets that leave the graph in parts,
 * such as even ones alone at even n, are drawn again.
 */
final class EquiGraphs {
  private EquiGraphs() {}

  /** D-EquiStatic: W is the mean of the M matrices A(u); directed, at most M neighbours. */
  static Topology directed(GraphRequest request) {
    int draws = request.peers("d-equistatic:5");
    return same(request.learners(), draws, offsets(request, draws));
  }

  /** U-EquiStatic: (W + Wᵀ)/2; undirected, at most 2·M neighbours. */
  static Topology undirected(GraphRequest request) {
    int draws = request.peers("u-equistatic:5");
    int[] bothWays =
        Arrays.stream(offsets(request, draws)).flatMap(u -> IntStream.of(u, -u)).toArray();
    return same(request.learners(), 2 * draws, bothWays);
  }

  private static Topology same(int size, int draws, int... offsets) {
    double weight = (size - 1.0) / size / draws;
    return CirculantTopology.of(CirculantRounds.same(size, Shifts.weighted(size, weight, offsets)));
  }

  /** OD-EquiDyn: {@link EquiDynRounds}, one way. */
  static Topology oneWay(GraphRequest request) {
    return dynamic(request, false);
  }

  /** OU-EquiDyn: {@link EquiDynRounds}, in pairs. */
  static Topology inPairs(GraphRequest request) {
    return dynamic(request, true);
  }

  /** On own clocks, learners push along all offsets that can be drawn. */
  private static Topology dynamic(GraphRequest request, boolean isPaired) {
    int size = request.learners();
    boolean isAny = request.argument().isEmpty();
    int[] offsets =
        isAny
            ? new int[0]
            : offsets(request, request.peers(isPaired ? "ou-equidyn:5" : "od-equidyn:5"));
    MixingRounds rounds =
        new EquiDynRounds(size, isPaired, EquiDynRounds.ETA, request.seed(), offsets);
    if (isAny) {
      return new ScheduledTopology(new CompleteTopology(size), rounds);
    }
    int[] bothWays = Arrays.stream(offsets).flatMap(u -> IntStream.of(u, -u)).toArray();
    return new CirculantTopology(size, rounds, isPaired ? bothWays : offsets);
  }

  /** M offsets from 1 to n − 1 by which every learner can be reached; none for one learner. */
  private static int[] offsets(GraphRequest request, int draws) {
    int size = request.learners();
    RandomStream random = request.random();
    int[] offsets = new int[size == 1 ? 0 : draws];
    do {
      Arrays.setAll(offsets, index -> 1 + random.nextInt(size - 1));
    } while (offsets.length > 0 && Arrays.stream(offsets).reduce(size, EquiGraphs::divisor) > 1);
    return offsets;
  }

  /** The greatest common divisor. */
  private static int divisor(int first, int second) {
    return second == 0 ? first : divisor(second, first % second);
  }
}
