package dev.starling.learning.mixing;

import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;

/**
 * Detects divergence. A model is sane if every value is finite and both the mean absolute parameter
 * and the loss are within their bounds. The mean costs one vectorized pass (about 0.5 µs per 64
 * KiB) and, unlike a sum, needs only one bound for models and frames of every size. A single large
 * value among many small ones passes until it has spread; an infinity or a NaN never does.
 * Stateless.
 */
public final class DivergenceGuard {
  private final double parameterBound;
  private final double lossBound;

  public DivergenceGuard(DivergenceSettings settings) {
    this.parameterBound = settings.parameterBound();
    this.lossBound = settings.lossBound();
  }

  public boolean isSane(double loss) {
    return Math.abs(loss) <= lossBound && !Double.isInfinite(loss);
  }

  public boolean isSane(ParameterVector theta) {
    return Kernels.isSane(theta, sumBound(theta.length()));
  }

  public boolean isSane(ParameterView slice) {
    return Kernels.isSane(slice, sumBound(slice.length()));
  }

  private float sumBound(int length) {
    // Below infinity, so that an infinite sum never passes.
    return (float) Math.min(parameterBound * length, Float.MAX_VALUE);
  }
}
