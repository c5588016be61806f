package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorMask;

/**
 * Stochastic gradient descent with heavy-ball momentum β and coupled weight decay d:
 *
 * <pre>  v ← β·v + g + d·θ        θ ← θ − s·v</pre>
 *
 * <p>g is the gradient and s the learning rate (as in Sutskever et al., ICML 2013, without
 * Nesterov's look-ahead). The effective learning rate is s/(1 − β): at β = 0.9, a learning rate of
 * 0.03 matches 0.3 without momentum. Owns v.
 */
public final class MomentumOptimizer implements Optimizer {
  private final double exactMomentum;
  private final float momentum;
  private final float weightDecay;
  private final ParameterVector velocity;
  private final MomentFlush flush = new MomentFlush();
  private TensorMask trained = TensorMask.ALL;

  /**
   * @param momentum β, in (0, 1)
   */
  public MomentumOptimizer(double momentum, double weightDecay, int parameters) {
    this.exactMomentum = momentum;
    this.momentum = (float) momentum;
    this.weightDecay = (float) weightDecay;
    this.velocity = ParameterVector.allocate(parameters);
  }

  @Override
  public void step(ParameterVector theta, ParameterVector along, double size) {
    if (trained.equals(TensorMask.ALL)) {
      step(theta, along, velocity, size);
    } else {
      trained.forEach(
          theta.length(),
          range -> step(range.of(theta), range.of(along), range.of(velocity), size));
    }
    if (flush.countStep()) {
      MomentFlush.flushMean(velocity, theta);
    }
  }

  private void step(ParameterVector theta, ParameterVector g, ParameterVector v, double size) {
    Kernels.axpby(1, g, momentum, v);
    if (weightDecay > 0) {
      Kernels.axpy(weightDecay, theta, v);
    }
    Kernels.axpy((float) -size, v, theta);
  }

  @Override
  public void restrictTo(TensorMask tensors) {
    trained = tensors;
  }

  @Override
  public double momentum() {
    return exactMomentum;
  }

  @Override
  public void reset() {
    velocity.fill(0);
  }

  @Override
  public void save(StateWriter out) {
    out.putParameters(velocity);
  }

  @Override
  public void restore(StateReader in) {
    in.getParameters(velocity);
  }

  @Override
  public void close() {
    velocity.close();
  }
}
