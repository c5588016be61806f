package dev.starling.algorithm;

import dev.starling.params.ParameterVector;

/**
 * AdaGossip: {@link ChocoSgd} with an adaptive consensus step size per parameter, larger where
 * learners agree.
 *
 * <pre>
 *   e = s_i − x̂_i,   u ← β·u + (1 − β)·e²,   x_i ← x_i + min(Γ, γ / √(u / (1 − β^t)))·e</pre>
 *
 * <p>γ is {@code algorithm.consensus-lr} and should be about the typical difference between models
 * in one parameter; β is {@value #MEMORY}. The cap Γ is the largest {@link ChocoSgd} consensus step
 * that the compressor tolerates (1 in the source). Step sizes differ between learners, so the
 * average model drifts slightly. Source: aparna-aketi/AdaG_SGD, gossip_choco/distributed.py; arXiv
 * 2404.05919. Memory: four vectors.
 */
public final class AdaGossip extends ChocoSgd {
  private static final double MEMORY = 0.999;
  private static final double LEAST = 1e-8;

  private final ParameterVector squares = vector();
  private final double size;

  /** β^t, for bias correction. */
  private double forgotten = 1;

  public AdaGossip(AlgorithmSetup setup) {
    super(setup, 1);
    size = setup.settings().getDouble(CONSENSUS_LR);
  }

  @Override
  void approach(
      ParameterVector theta, ParameterVector neighbours, ParameterVector known, double boldness) {
    forgotten *= MEMORY;
    for (int i = 0; i < theta.length(); i++) {
      double error = neighbours.get(i) - known.get(i);
      double square = MEMORY * squares.get(i) + (1 - MEMORY) * error * error;
      squares.set(i, (float) square);
      double rms = Math.sqrt(square / (1 - forgotten)) + LEAST;
      theta.set(i, (float) (theta.get(i) + Math.min(boldness, size / rms) * error));
    }
  }

  @Override
  public void restart(boolean isFirst) {
    super.restart(isFirst);
    squares.fill(0);
    forgotten = 1;
  }

  @Override
  protected void checkpoint(StateFields state) {
    super.checkpoint(state);
    forgotten = state.field(forgotten);
  }
}
