package dev.starling.algorithm.custom;

import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * The methods that {@link GossipAlgorithm}, {@link AsynchronousAlgorithm} and {@link
 * SynchronousAlgorithm} share; implement one of those three.
 *
 * <p>The class must be public, with a public constructor that takes an {@link AlgorithmContext}.
 * Each of its {@code public static final} {@link Setting} fields becomes a configuration key, and
 * each such {@link Metric} field a metric of experiments. Every learner has its own instance, which
 * one thread at a time calls. Vectors passed to a method are valid only during the call.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public interface CustomAlgorithm {
  /**
   * Applies the gradient of one mini-batch to the model, in place.
   *
   * @param gradient must not be changed
   * @param learningRate the current value of the schedule, times the learner's weight in {@code
   *     steps.objective}
   * @param optimizer the learner's optimizer, as chosen by {@code steps.optimizer}
   */
  default void step(
      ParameterVector model, ParameterVector gradient, double learningRate, Optimizer optimizer) {
    optimizer.step(model, gradient, learningRate);
  }

  /**
   * Returns the vector that is evaluated and saved: the model, or one of the class's own that stays
   * as it is until the next call. Runs after each update and each message; must not change the
   * model.
   */
  default ParameterVector evaluatedModel(ParameterVector model) {
    return model;
  }

  /**
   * Writes the state for a checkpoint, apart from {@linkplain AlgorithmContext#newVector vectors}.
   */
  default void save(StateWriter out) {}

  /** Reads what {@link #save} wrote, in the same order. */
  default void restore(StateReader in) {}

  /**
   * Resets the state when the learner starts again from its peers' models, such as after it has
   * diverged. Starling has just filled all {@linkplain AlgorithmContext#newVector vectors} with 0.
   */
  default void reset() {}

  /** Frees what the instance holds, when its learner ends or leaves the node. */
  default void close() {}
}
