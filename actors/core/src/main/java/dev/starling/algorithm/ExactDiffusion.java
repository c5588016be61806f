package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.Topologies;
import java.util.List;

/**
 * Exact diffusion: decentralised SGD that takes back what its last mixing did to its own model, and
 * so meets the common optimum although data differ, for one vector a round.
 *
 * <pre>
 *  ψ_i = x_i − γ·g_i      φ_i = ψ_i + x_i − ψ_i⁻      x_i ← Σ_j v_ij·φ_j
 * </pre>
 *
 * <p>with ψ⁻ that of the update before, so that φ = ψ at first, and V = (I + W)/2. With V = W it is
 * D², which needs a W without eigenvalues of −1/3 or below; rings of even length have one. Both
 * need a W that stays the same: on graphs that change with the round they diverge. Source:
 * epfml/quasi-global-momentum and BlueFog's examples.
 */
public final class ExactDiffusion extends RoundAlgorithm {
  /** x − ψ⁻, which the next offer adds. */
  private final ParameterVector correction = vector();

  private final boolean isHalvedAlways;
  private boolean isHalved;
  private final List<RoundMixing> mixings =
      List.of(new RoundMixing(RoundMixing.Among.NEIGHBOURS, this::offer, this::take));

  private ExactDiffusion(RoundSetup setup, boolean isHalved) {
    super(setup);
    isHalvedAlways = isHalved;
  }

  /** V = (I + W)/2. */
  public static ExactDiffusion halved(RoundSetup setup) {
    return new ExactDiffusion(setup, true);
  }

  /** V = W. */
  public static ExactDiffusion dSquared(RoundSetup setup) {
    return new ExactDiffusion(setup, false);
  }

  /** Those who are left when some have gone have a graph that changes: they take a ring. */
  @Override
  public MixingRounds graph(MixingRounds chosen, int place) {
    boolean isSteady = chosen.period() == 1 && chosen.isSymmetric();
    isHalved = isHalvedAlways || !isSteady;
    return isSteady ? chosen : Topologies.parse("ring", chosen.size(), 0).rounds();
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return mixings;
  }

  private void offer(ParameterVector theta, ParameterVector offered) {
    offered.copyFrom(theta);
    Kernels.axpy(1, correction, offered);
  }

  private void take(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    correction.fill(0);
    Kernels.axpy(-1, theta, correction);
    theta.copyFrom(mixed);
    if (isHalved) {
      Kernels.axpy(1, offered, theta);
      Kernels.scale(0.5f, theta);
    }
    Kernels.axpy(1, theta, correction);
  }

  @Override
  public void restart(boolean isFirst) {
    correction.fill(0);
  }
}
