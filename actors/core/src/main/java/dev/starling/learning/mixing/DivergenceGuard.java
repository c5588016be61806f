package dev.starling.learning.mixing;

import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.TensorSpans;

/**
 * Detects divergence. A model is sane if every value is finite and both the mean absolute parameter
 * and the loss are within their bounds. The mean costs one vectorized pass (about 0.5 µs per 64
 * KiB) and, unlike a sum, needs only one bound for models and frames of every size. A single large
 * value among many small ones passes until it has spread; an infinity or a NaN never does. Only
 * weights have a bound: a running variance is as large as the data make it. Immutable.
 */
public final class DivergenceGuard {
  private final double parameterBound;
  private final double lossBound;
  private final TensorSpans tensors;

  /** Creates a guard for a model that has only weights. */
  public DivergenceGuard(DivergenceSettings settings) {
    this(settings, TensorSpans.UNKNOWN);
  }

  public DivergenceGuard(DivergenceSettings settings, TensorSpans tensors) {
    this.parameterBound = settings.parameterBound();
    this.lossBound = settings.lossBound();
    this.tensors = tensors;
  }

  public boolean isSane(double loss) {
    return Math.abs(loss) <= lossBound && !Double.isInfinite(loss);
  }

  public boolean isSane(ParameterVector theta) {
    return Kernels.isSane(theta, sumBound(parameterBound, theta.length()))
        || (tensors.isKnown() && isSane(0, new ParameterView().wrap(theta, 0, theta.length())));
  }

  /**
   * @param offset the index in θ of the slice's first value
   */
  public boolean isSane(int offset, ParameterView slice) {
    return isSane(offset, slice, tensors, parameterBound);
  }

  /** Checks a slice without a guard, for a bound on the mean absolute parameter. */
  public static boolean isSane(int offset, ParameterView slice, TensorSpans tensors, double bound) {
    float sumBound = sumBound(bound, slice.length());
    return Kernels.isSane(slice, sumBound)
        || (tensors.isKnown()
            && Kernels.isSane(slice, Float.MAX_VALUE)
            && normOfWeights(offset, slice, tensors) <= sumBound);
  }

  private static double normOfWeights(int offset, ParameterView slice, TensorSpans tensors) {
    ParameterView part = new ParameterView();
    double norm = 0;
    for (int from = 0; from < slice.length(); from += part.length()) {
      part.wrap(
          slice, from, Math.min(slice.length(), tensors.endAt(offset + from) - offset) - from);
      if (tensors.kindAt(offset + from) == TensorSpans.Kind.WEIGHTS) {
        norm += Kernels.absoluteSum(part);
      }
    }
    return norm;
  }

  private static float sumBound(double bound, int length) {
    // Below infinity, so that an infinite sum never passes.
    return (float) Math.min(bound * length, Float.MAX_VALUE);
  }
}
