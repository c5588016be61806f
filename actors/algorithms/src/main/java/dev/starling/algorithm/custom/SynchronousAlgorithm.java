package dev.starling.algorithm.custom;

import dev.starling.params.ParameterVector;

/**
 * A user's algorithm that runs in rounds: every learner writes a message, waits for the weighted
 * average of its own and its neighbours' messages, and only then trains on. Lost messages are sent
 * again. With no method overridden this is decentralized SGD.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public interface SynchronousAlgorithm extends CustomAlgorithm {
  /** Returns the updates between two averages: at least 1, constant, and equal on all learners. */
  default int syncPeriod() {
    return 1;
  }

  /**
   * Returns whether the average is over all learners, and not over the neighbours. All learners
   * must give the same answer.
   *
   * @param round counts the averages from 0; after a membership change, all learners continue from
   *     the highest count among them
   */
  default boolean averagesGlobally(long round) {
    return false;
  }

  /** Writes the vector to be averaged; must not change the model. */
  default void writeMessage(ParameterVector model, ParameterVector message) {
    message.copyFrom(model);
  }

  /** Applies the average of the messages, which must not be changed, to the model. */
  default void onAverage(ParameterVector model, ParameterVector average) {
    model.copyFrom(average);
  }
}
