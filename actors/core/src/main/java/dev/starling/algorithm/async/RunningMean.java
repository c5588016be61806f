package dev.starling.algorithm.async;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * The weighted mean of a model and of those that come, in which the model's own weight is 1, taken
 * as they come: nothing is kept but the sum of weights. Used by one thread.
 */
final class RunningMean implements SavedPart {
  private double weights = 1;

  /**
   * θ becomes the mean of all since the last {@link #reset}, {@code message} with {@code weight}.
   */
  void add(Contents message, double weight, ParameterVector theta) {
    weights += weight;
    Kernels.mix(theta, message.from(), message.part(), (float) (weight / weights));
  }

  /** The mean so far is now the model. */
  void reset() {
    weights = 1;
  }

  @Override
  public void save(StateWriter out) {
    out.putDouble(weights);
  }

  @Override
  public void restore(StateReader in) {
    weights = in.getDouble();
  }
}
