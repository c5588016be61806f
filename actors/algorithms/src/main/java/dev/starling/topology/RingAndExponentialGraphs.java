package dev.starling.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Factories for circulant graphs, in which i reads i + offset, modulo n. Only the offsets are
 * stored. The static graphs follow BlueFog's RingGraph and ExponentialTwoGraph.
 */
final class RingAndExponentialGraphs {
  private RingAndExponentialGraphs() {}

  /** Builds the ring: i reads i ± 1 with w = 1/3. Two learners share one edge with w = 1/2. */
  static Topology ring(GraphRequest request) {
    return same(request.learners(), 1, -1);
  }

  /** Builds the directed ring: i reads i + 1 with w = 1/2. */
  static Topology directedRing(GraphRequest request) {
    return same(request.learners(), 1);
  }

  /**
   * Builds the static exponential graph: i reads i + 2^e for each of the τ = ⌈log₂ n⌉ powers of 2
   * below n, with w = 1/(τ + 1). ρ = 1 − 2/(τ + 1) for even n, and is smaller for odd n.
   */
  static Topology exponential(GraphRequest request) {
    int powers = Radices.digits(request.learners(), 2);
    return same(request.learners(), IntStream.range(0, powers).map(e -> 1 << e).toArray());
  }

  /**
   * Builds the one-peer exponential graph: i reads i + 2^(k mod τ) in round k, with w = 1/2. Exact
   * after τ rounds at n = 2^τ. Source: BlueFog and Stochastic Gradient Push
   * (facebookresearch/stochastic_gradient_push).
   */
  static Topology onePeer(GraphRequest request) {
    return withPeers(request.learners(), 1);
  }

  /** Builds the K-peer exponential graph; see {@link #withPeers}. */
  static Topology manyPeers(GraphRequest request) {
    return withPeers(request.learners(), request.peers("k-peer-exponential:3"));
  }

  /**
   * Builds an exponential graph with at most K = {@code peers} neighbours per round. If n = f₁ · …
   * · f_L with factors up to K + 1, then in round l, i reads i + j·P_l for j from 1 to f_l − 1,
   * with P_l = f₁ · … · f_(l−1) and w = 1/f_l; this is exact after L rounds. Any other n uses f_l =
   * K + 1 in each of ⌈log_(K+1) n⌉ rounds, as Stochastic Gradient Push does for every n, and only
   * approaches the average. The mixed factors are our extension.
   */
  private static Topology withPeers(int size, int peers) {
    boolean isExact = Radices.canFactor(size, peers + 1);
    int[] factors =
        isExact
            ? Radices.of(size, peers + 1)
            : IntStream.range(0, Radices.digits(size, peers + 1)).map(l -> peers + 1).toArray();
    List<Shifts> rounds = new ArrayList<>();
    long product = 1;
    for (int factor : factors) {
      long step = product;
      int[] offsets = IntStream.range(1, factor).map(j -> (int) (j * step % size)).toArray();
      rounds.add(Shifts.equal(size, offsets));
      product *= factor;
    }
    return rounds.isEmpty()
        ? same(size)
        : CirculantTopology.of(new CirculantRounds(size, rounds, isExact));
  }

  private static Topology same(int size, int... offsets) {
    return CirculantTopology.of(CirculantRounds.same(size, Shifts.equal(size, offsets)));
  }
}
