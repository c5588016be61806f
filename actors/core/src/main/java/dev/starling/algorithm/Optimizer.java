package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorMask;

/**
 * An update rule together with its state, such as momentum. State vectors, if any, are as long as
 * θ. The state is checkpointed with the learner. It is unaffected by mixing, except for Adam's
 * second moment under anchored gossip. Used by one thread.
 */
public interface Optimizer extends AutoCloseable {
  /**
   * Takes one optimization step.
   *
   * @param theta θ, changed in place
   * @param along the gradient, or an algorithm's substitute for it; only read
   * @param size the learning rate, at least 0: schedule × objective scale
   */
  void step(ParameterVector theta, ParameterVector along, double size);

  /** Receives the loss of the mini-batch whose gradient comes next. Most optimizers ignore it. */
  default void observe(double loss) {}

  /**
   * Receives the objective scale that the learning rate of the next update contains. An algorithm
   * that mixes gradients must apply the scale to its own gradient instead of the mixed one.
   */
  default void observeScale(double scale) {}

  /**
   * Receives the run's progress before each update, for an optimizer with a schedule of its own.
   *
   * @param meanSteps the mean number of steps per learner so far
   * @param share the part of the run that has passed, from 0; 0 throughout a run without a limit
   */
  default void observeProgress(long meanSteps, double share) {}

  /** Returns the share of its highest learning rate to which such a schedule has come. */
  default double rateShare() {
    return 1;
  }

  /** Returns β, or β₁, by which the steps lag behind the gradients; 0 without momentum. */
  default double momentum() {
    return 0;
  }

  /** Multiplies a decoupled weight decay by a factor in [0, 1], until the next call. */
  default void scaleDecay(double factor) {}

  /**
   * Names the tensors that have a gradient, until the next call. As in {@code torch.optim}, a step
   * leaves the state of the others as it is. The caller restores their values.
   */
  default void restrictTo(TensorMask tensors) {}

  /** Returns whether the learner skips its steps in the current update, which still counts. */
  default boolean isIdle() {
    return false;
  }

  /**
   * Returns the vector that is evaluated and saved, after an update or a message has changed θ. It
   * must stay valid until the next call; θ itself by default.
   */
  default ParameterVector evaluatedModel(ParameterVector theta) {
    return theta;
  }

  /** Clears the state after the model has been replaced. */
  void reset();

  void save(StateWriter out);

  /** Restores the state saved by an optimizer with the same settings and parameter count. */
  void restore(StateReader in);

  /** Frees the state's memory. */
  @Override
  void close();
}
