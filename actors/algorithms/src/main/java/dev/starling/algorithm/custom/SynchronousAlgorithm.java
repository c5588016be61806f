package dev.starling.algorithm.custom;

import dev.starling.algorithm.Message;
import dev.starling.algorithm.WeightedMessage;
import dev.starling.params.ParameterVector;
import java.util.List;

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

  /**
   * Runs when a learner has come or gone, or the run is resumed. The neighbours and their weights
   * may differ from now on, and some learners may have missed the latest round.
   */
  default void onMembershipChange() {}

  /**
   * An algorithm of this kind whose messages are named arrays of any size, and which sees each
   * neighbour's. It works on any graph, and never {@link #averagesGlobally}.
   */
  interface WithArrays extends SynchronousAlgorithm {
    /** Makes the message for all neighbours; must not change the model. */
    Message makeMessage(ParameterVector model);

    /** Applies the messages of a round to the model. The first is the learner's own. */
    void onMessages(ParameterVector model, List<WeightedMessage> messages);
  }
}
