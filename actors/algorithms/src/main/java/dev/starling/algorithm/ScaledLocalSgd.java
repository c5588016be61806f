package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import java.util.Arrays;
import java.util.List;

/**
 * SAVIC: {@link LocalSgd} with a diagonal preconditioner built from gradient magnitudes. All
 * learners share the preconditioner, and it changes only at a global average, so no learner's own
 * gradients bias the global model.
 *
 * <pre>
 *  x_i ← x_i − γ·g_i/max(α, √v)
 *  every H updates:  x_i ← mean of all x      v ← max(h, β·v + (1 − β)·h), h = mean of all g²
 * </pre>
 *
 * <p>β = 0.999 and α = 0.1, so a step is at most ten times that of SGD. v is 1 until the first
 * update, which ends by averaging both x and g². Source: arXiv 2406.00846, with squared gradients
 * for D². The paper uses the plain moving average for v and α ≤ 10⁻⁴, which diverges near the
 * optimum, where gradients vanish.
 */
public final class ScaledLocalSgd extends RoundAlgorithm {
  private static final float DECAY = 0.999f;
  private static final float LEAST = 0.1f;

  private final int every;
  private final ParameterVector squares = vector();
  private final float[] scale;
  private final float[] gradient;
  private final List<RoundMixing> mean =
      List.of(
          RoundMixing.ofModels(RoundMixing.Among.EVERYBODY),
          new RoundMixing(
              RoundMixing.Among.EVERYBODY,
              (theta, offered) -> writeSquares(offered),
              (theta, offered, mixed) -> takeSquares(mixed)));
  private boolean isScaled;

  /** True if v may differ between learners; the next exchange then averages v itself. */
  private boolean isRestarted = true;

  public ScaledLocalSgd(AlgorithmSetup setup) {
    super(setup);
    every = setup.settings().getInt(LocalSgd.SYNC_PERIOD);
    scale = new float[setup.parameters()];
    gradient = new float[setup.parameters()];
    Arrays.fill(scale, 1);
  }

  @Override
  public List<RoundMixing> mixings(long round) {
    return round == 0 || (round + 1) % every == 0 ? mean : List.of();
  }

  @Override
  protected void move(ParameterVector theta, ParameterVector along, double size) {
    along.copyTo(0, gradient, 0, gradient.length);
    for (int i = 0; i < gradient.length; i++) {
      theta.set(i, theta.get(i) - (float) size * gradient[i] / scale[i]);
    }
  }

  private void writeSquares(ParameterVector offered) {
    if (isScaled && isRestarted) {
      offered.copyFrom(squares);
      return;
    }
    for (int i = 0; i < gradient.length; i++) {
      offered.set(i, gradient[i] * gradient[i]);
    }
  }

  private void takeSquares(ParameterVector mixed) {
    float kept = isScaled && !isRestarted ? DECAY : 0;
    for (int i = 0; i < scale.length; i++) {
      float h = mixed.get(i);
      squares.set(i, Math.max(h, kept * squares.get(i) + (1 - kept) * h));
    }
    isScaled = true;
    isRestarted = false;
    rescale();
  }

  private void rescale() {
    for (int i = 0; i < scale.length; i++) {
      scale[i] = isScaled ? Math.max(LEAST, (float) Math.sqrt(squares.get(i))) : 1;
    }
  }

  @Override
  public void restart(boolean isFirst) {
    isRestarted = true;
  }

  @Override
  public void reset() {
    super.reset();
    isScaled = false;
    rescale();
  }

  @Override
  protected void checkpoint(StateFields state) {
    isScaled = state.field(isScaled);
    if (state.isRestoring()) {
      rescale();
    }
  }
}
