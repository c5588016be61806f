package dev.starling.algorithm.async;

import dev.starling.algorithm.SavedPart;
import dev.starling.algorithm.StateFields;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * Online weighted mean of the local model, with weight 1, and the models received. The mean lives
 * in θ, so only the sum of weights is stored. Used by one thread.
 */
final class RunningMean implements SavedPart {
  private double weights = 1;

  /**
   * Adds {@code message} with {@code weight}, so that θ is the mean since the last {@link #reset}.
   */
  void add(Contents message, double weight, ParameterVector theta) {
    weights += weight;
    Kernels.mix(theta, message.from(), message.part(), (float) (weight / weights));
  }

  /** Starts a new mean, in which the current θ has weight 1. */
  void reset() {
    weights = 1;
  }

  @Override
  public void checkpoint(StateFields state) {
    weights = state.field(weights);
  }
}
