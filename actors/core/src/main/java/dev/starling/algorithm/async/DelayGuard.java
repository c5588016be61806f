package dev.starling.algorithm.async;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Keeps steps short enough for how late they are applied. Along a direction of curvature λ,
 *
 * <pre>  x_{k+1} = x_k − γ·λ·x_{k−τ}   is stable for   0 &lt; γ·λ &lt; 2·sin(π / (2·(2τ + 1)))
 * </pre>
 *
 * <p>so a delay of τ = 8 steps allows a tenth of the step that is stable without one. λ is measured
 * along the way of the model, which turns to the steepest direction by itself when steps are too
 * long:
 *
 * <pre>  λ = Σ (g_k − g_{k−1})·(x_k − x_{k−1}) / Σ ‖x_k − x_{k−1}‖²</pre>
 *
 * <p>over the last steps. Late gradients were not taken where the model is now, so their noise
 * falls out of it. Source: the model of Yu, Chen and Poor, arXiv 2406.11159; the formulas are those
 * of equations with delay. Memory: two vectors. Used by one thread.
 */
final class DelayGuard implements SavedPart {
  /** Share of the longest stable step that is taken. */
  static final double CAUTION = 0.5;

  /** What a sum keeps with each step. */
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

  /** The longest stable step where the curvature is 1 and steps are {@code delay} steps late. */
  static double limit(double delay) {
    return 2 * StrictMath.sin(Math.PI / (2 * (2 * delay + 1)));
  }

  /** {@code slope} is the gradient at {@code theta}. */
  void look(ParameterVector theta, ParameterVector slope) {
    // What was becomes what has changed since, with the sign turned.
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

  /** {@code size}, or less where that would be too long for so late a step. */
  double bound(double size, int delay) {
    boolean isCurved = delay > 0 && change > 0 && way > 0;
    return isCurved ? Math.min(size, CAUTION * limit(delay) * way / change) : size;
  }

  /** Begins anew. */
  void reset() {
    change = 0;
    way = 0;
    hasLooked = false;
  }

  @Override
  public void save(StateWriter out) {
    out.putInt(hasLooked ? 1 : 0);
    out.putDouble(change);
    out.putDouble(way);
    out.putParameters(model);
    out.putParameters(gradient);
  }

  @Override
  public void restore(StateReader in) {
    hasLooked = in.getInt() == 1;
    change = in.getDouble();
    way = in.getDouble();
    in.getParameters(model);
    in.getParameters(gradient);
  }

  @Override
  public void close() {
    model.close();
    gradient.close();
  }
}
