package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * Decentralised SGD in adapt-while-combine form: the gradient is evaluated before mixing and
 * applied after it.
 *
 * <pre>  x_i ← Σ_j w_ij·x_j − γ·g_i(x_i)</pre>
 *
 * <p>The local step is not mixed, so with non-IID data learners converge further apart than with
 * {@link Dsgd}. Source: Lian et al., "Can decentralized algorithms outperform centralized
 * algorithms?". This implementation sends models after the update, not concurrently with it.
 */
public final class CombineThenAdapt extends RoundAlgorithm {
  private final ParameterVector start = vector();
  private final List<RoundMixing> mixings =
      List.of(new RoundMixing(RoundMixing.Among.NEIGHBOURS, this::offer, this::take));

  public CombineThenAdapt(AlgorithmSetup setup) {
    super(setup);
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return mixings;
  }

  @Override
  protected void begin(ParameterVector theta) {
    start.copyFrom(theta);
  }

  private void offer(ParameterVector theta, ParameterVector offered) {
    if (!hasStepped()) {
      start.copyFrom(theta);
    }
    offered.copyFrom(start);
  }

  private void take(ParameterVector theta, ParameterVector offered, ParameterVector mixed) {
    Kernels.axpy(-1, start, theta);
    Kernels.axpy(1, mixed, theta);
  }
}
