package dev.starling.model;

import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.params.Device;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.OptionalDouble;

/**
 * One learner's batches on a {@link TorchModel}. If the model queues them, each returns the loss of
 * the batch before. That point is fixed, so a simulation does not depend on the device's speed, and
 * the learner waits for nothing but its own earlier step. Used by the model's thread.
 */
final class TorchLearner {
  private final TorchModel model;

  /** The worker keeps under it what the learner's batches change in the module outside θ. */
  private final int number;

  private double rate;
  private boolean hasLoss = true;

  /** The batch whose loss has not been returned yet; null if there is none. */
  private Device.Result queued;

  TorchLearner(TorchModel model, int number) {
    this.model = model;
    this.number = number;
  }

  TorchOptimizer createOptimizer(OptimizerSettings settings, int stepsPerUpdate) {
    return new TorchOptimizer(model, number, settings, stepsPerUpdate);
  }

  void expectRate(double next) {
    rate = next;
  }

  double nextBatch(ParameterVector theta, Batch batch, ParameterVector gradient) {
    model.selectLearner(number);
    if (!model.queuesBatches()) {
      return model.lossAndGradient(theta, batch, gradient);
    }
    Device.Result earlier = queued;
    // Queued before the wait, so that the device has work even with one learner.
    queued = model.queueBatch(theta, batch, gradient, rate);
    hasLoss = earlier != null;
    return hasLoss ? earlier.await().getDouble() : 0;
  }

  /** Like {@link #nextBatch}, but waits for this batch's loss. */
  double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    model.selectLearner(number);
    model.expectNext(new int[0], RandomStream.restored(0));
    return model.lossAndGradient(theta, batch, gradient);
  }

  boolean hasLoss() {
    return hasLoss;
  }

  OptionalDouble awaitLoss() {
    Device.Result last = queued;
    forgetLoss();
    return last == null ? OptionalDouble.empty() : OptionalDouble.of(last.await().getDouble());
  }

  void forgetLoss() {
    queued = null;
  }
}
