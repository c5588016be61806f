package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.Topologies;
import java.util.List;

/**
 * Exact diffusion: decentralised SGD with a correction for the effect of the previous mixing step.
 * It converges to the global optimum even with non-IID data and sends one vector per round.
 *
 * <pre>
 *  ψ_i = x_i − γ·g_i      φ_i = ψ_i + x_i − ψ_i⁻      x_i ← Σ_j v_ij·φ_j
 * </pre>
 *
 * <p>ψ⁻ is ψ of the previous update (initially φ = ψ), and V = (I + W)/2. With V = W this is D²,
 * which requires all eigenvalues of W to exceed −1/3; rings of even length violate that. Both
 * variants require a static W and diverge on time-varying graphs. Source:
 * epfml/quasi-global-momentum and BlueFog's examples.
 */
public final class ExactDiffusion extends RoundAlgorithm {
  /** The correction x − ψ⁻, added to the next vector sent. */
  private final ParameterVector correction = vector();

  private final boolean isHalvedAlways;
  private boolean isHalved;
  private final List<RoundMixing> mixings =
      List.of(new RoundMixing(RoundMixing.Among.NEIGHBOURS, this::offer, this::take));

  private ExactDiffusion(AlgorithmSetup setup, boolean isHalved) {
    super(setup);
    isHalvedAlways = isHalved;
  }

  /** Creates exact diffusion, with V = (I + W)/2. */
  public static ExactDiffusion halved(AlgorithmSetup setup) {
    return new ExactDiffusion(setup, true);
  }

  /** Creates D², with V = W. */
  public static ExactDiffusion dSquared(AlgorithmSetup setup) {
    return new ExactDiffusion(setup, false);
  }

  /**
   * Falls back to a ring if the graph is time-varying or directed, as it can be after learners
   * leave.
   */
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
