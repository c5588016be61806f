package dev.starling.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Graphs in which all learners do alike: i reads i + offset, modulo n. Only the offsets are stored.
 * Source of the static graphs: BlueFog's RingGraph and ExponentialTwoGraph.
 */
final class RingAndExponentialGraphs {
  private RingAndExponentialGraphs() {}

  /** i reads i ± 1, with w = 1/3; two learners have one edge, and w = 1/2. */
  static Topology ring(GraphRequest request) {
    return same(request.learners(), 1, -1);
  }

  /** i reads i + 1, with w = 1/2. */
  static Topology directedRing(GraphRequest request) {
    return same(request.learners(), 1);
  }

  /**
   * i reads i + 2^e for every power of 2 below n, τ = ⌈log₂ n⌉ of them, each with w = 1/(τ + 1). ρ
   * = 1 − 2/(τ + 1) for even n, and less for odd.
   */
  static Topology exponential(GraphRequest request) {
    int powers = Radices.digits(request.learners(), 2);
    return same(request.learners(), IntStream.range(0, powers).map(e -> 1 << e).toArray());
  }

  /**
   * i reads i + 2^(k mod τ) in round k, with w = 1/2: exact after τ rounds at n = 2^τ. Source:
   * BlueFog and Stochastic Gradient Push (facebookresearch/stochastic_gradient_push).
   */
  static Topology onePeer(GraphRequest request) {
    return withPeers(request.learners(), 1);
  }

  /** {@link #withPeers} with K at a time. */
  static Topology manyPeers(GraphRequest request) {
    return withPeers(request.learners(), request.peers("k-peer-exponential:3"));
  }

  /**
   * At most {@code peers} = K others a round. Where n = f₁ · … · f_L with factors up to K + 1, i
   * reads i + j·P_l in round l, with P_l = f₁ · … · f_(l−1), j from 1 to f_l − 1 and w = 1/f_l:
   * exact after L rounds. Other n take f_l = K + 1 in each of ⌈log_(K+1) n⌉ rounds, as Stochastic
   * Gradient Push does for all, and only come near the mean. Mixed factors are ours.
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
