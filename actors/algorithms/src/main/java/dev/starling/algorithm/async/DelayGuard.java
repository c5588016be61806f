package dev.starling.algorithm.async;

import dev.starling.algorithm.SavedPart;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * Caps the learning rate to keep delayed gradient steps stable. Along a direction of curvature λ,
 *
 * <pre>  x_{k+1} = x_k − γ·λ·x_{k−τ}   is stable for   0 &lt; γ·λ &lt; 2·sin(π / (2·(2τ + 1)))
 * </pre>
 *
 * <p>so a delay of τ = 8 steps allows a tenth of the undelayed learning rate. λ is a secant
 * estimate along the model's trajectory, which aligns with the direction of highest curvature when
 * the learning rate is too high:
 *
 * <pre>  λ = Σ (g_k − g_{k−1})·(x_k − x_{k−1}) / Σ ‖x_k − x_{k−1}‖²</pre>
 *
 * <p>The sums decay exponentially over recent steps. The model moves by delayed gradients, so the
 * noise of the current ones averages out of the estimate. Source: the model of Yu, Chen and Poor,
 * arXiv 2406.11159; the formulas are standard for delay difference equations. Memory: two vectors.
 * Used by one thread.
 */
final class DelayGuard implements SavedPart {
  /** Safety factor: the fraction of the largest stable learning rate that is used. */
  static final double CAUTION = 0.5;

  /** Decay factor of the sums per step. */
  private static final double MEMORY = 0.95;

  private final ParameterVector model;
  private final ParameterVector gradient;
  private double change;
  private double way;
  private boolean hasLooked;

  DelayGuard(int parameters) {
    model = ParameterVector.allocate(parameters);
    gradient = ParameterVector.allocate(parameters);
  }

  /**
   * Returns the largest stable learning rate for curvature 1 and a delay of {@code delay} steps.
   */
  static double limit(double delay) {
    return 2 * StrictMath.sin(Math.PI / (2 * (2 * delay + 1)));
  }

  /** Updates the curvature estimate with the gradient {@code slope} at {@code theta}. */
  void look(ParameterVector theta, ParameterVector slope) {
    // Turn the previous values into negated differences, in place.
    Kernels.axpy(-1, theta, model);
    Kernels.axpy(-1, slope, gradient);
    if (hasLooked) {
      change = MEMORY * change + Kernels.dot(gradient, model);
      double step = Kernels.norm(model);
      way = MEMORY * way + step * step;
    }
    model.copyFrom(theta);
    gradient.copyFrom(slope);
    hasLooked = true;
  }

  /** Returns the learning rate {@code size}, capped to be stable at the given delay in steps. */
  double bound(double size, int delay) {
    boolean isCurved = delay > 0 && change > 0 && way > 0;
    return isCurved ? Math.min(size, CAUTION * limit(delay) * way / change) : size;
  }

  /** Clears the secant estimate of the curvature, so that the learning rate is no longer capped. */
  void reset() {
    change = 0;
    way = 0;
    hasLooked = false;
  }

  @Override
  public void checkpoint(StateFields state) {
    hasLooked = state.field(hasLooked);
    change = state.field(change);
    way = state.field(way);
    state.vector(model);
    state.vector(gradient);
  }

  @Override
  public void close() {
    model.close();
    gradient.close();
  }
}
