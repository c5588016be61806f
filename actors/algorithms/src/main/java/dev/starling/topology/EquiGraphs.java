package dev.starling.topology;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.ArithmeticUtils;

/**
 * The EquiTopo graphs (arXiv 2210.07881), whose consensus rate is independent of n. The static
 * variants need a degree that grows as ln n; the dynamic ones have degree 1 and are resampled in
 * each round.
 *
 * <p>A(u) = (1/n)·I + ((n−1)/n)·P(u), where P(u) reads i + u; the mean of A(u) over u = 1 … n−1 is
 * J. M offsets are sampled with replacement. Unlike the paper, we resample offsets that leave the
 * graph disconnected, such as only even offsets at even n.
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

  /** Builds OD-EquiDyn, the directed {@link EquiDynRounds}. */
  static Topology oneWay(GraphRequest request) {
    return dynamic(request, false);
  }

  /** Builds OU-EquiDyn, the undirected {@link EquiDynRounds}. */
  static Topology inPairs(GraphRequest request) {
    return dynamic(request, true);
  }

  /** Builds an EquiDyn graph. Asynchronous learners push along all candidate offsets. */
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

  /** Samples M offsets from 1 to n − 1 that give a connected graph; empty for one learner. */
  private static int[] offsets(GraphRequest request, int draws) {
    int size = request.learners();
    RandomStream random = request.random();
    int[] offsets = new int[size == 1 ? 0 : draws];
    do {
      Arrays.setAll(offsets, index -> 1 + random.nextInt(size - 1));
    } while (offsets.length > 0 && Arrays.stream(offsets).reduce(size, ArithmeticUtils::gcd) > 1);
    return offsets;
  }
}
