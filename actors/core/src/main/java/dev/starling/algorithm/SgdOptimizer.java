package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Stochastic gradient descent with coupled weight decay d:
 *
 * <pre>  θ ← (1 − s·d)·θ − s·g</pre>
 *
 * <p>g is the gradient and s the learning rate. Stateless.
 */
public final class SgdOptimizer implements Optimizer {
  private final float weightDecay;

  public SgdOptimizer(double weightDecay) {
    this.weightDecay = (float) weightDecay;
  }

  @Override
  public void step(ParameterVector theta, ParameterVector along, double size) {
    if (weightDecay > 0) {
      Kernels.scale((float) (1 - size * weightDecay), theta);
    }
    Kernels.axpy((float) -size, along, theta);
  }

  @Override
  public void reset() {}

  @Override
  public void save(StateWriter out) {}

  @Override
  public void restore(StateReader in) {}

  @Override
  public void close() {}
}
