package dev.starling.algorithm;

import java.util.List;

/**
 * Gossip-PGA: decentralised SGD in which every H-th mixing is among all learners.
 *
 * <pre>  x_i ← Σ_j w_ij·(x_j − γ·g_j)      every H updates with w_ij = 1/n</pre>
 *
 * <p>H = 1 is parallel SGD. Source: Chen et al., "Accelerating gossip SGD with periodic global
 * averaging" (arXiv 2105.09080).
 */
public final class GossipPga extends RoundAlgorithm {
  private static final List<RoundMixing> MEAN =
      List.of(RoundMixing.ofModels(RoundMixing.Among.EVERYBODY));

  private final int every;

  public GossipPga(AlgorithmSetup setup) {
    super(setup, /* hasSchedule= */ true);
    every = setup.settings().getInt(LocalSgd.SYNC_PERIOD);
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return (round + 1) % every == 0 ? MEAN : super.mixings(round);
  }
}
