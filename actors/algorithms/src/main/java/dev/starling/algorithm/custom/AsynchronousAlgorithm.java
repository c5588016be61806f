package dev.starling.algorithm.custom;

import dev.starling.algorithm.Message;
import dev.starling.params.ParameterVector;

/**
 * A user's algorithm in which a learner sends after each of its updates and waits for no peer. No
 * staleness target applies to it, as one does to a {@link GossipAlgorithm}.
 *
 * <p>A message is one vector as long as the model, unless the class is a {@link WithArrays}. It may
 * be lost or late. It is never delivered twice, in part, or after a newer one from the same sender.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public interface AsynchronousAlgorithm extends CustomAlgorithm {
  /**
   * Returns the neighbours that get a message after an update; may be empty.
   *
   * @param update the number of updates so far, from 1
   */
  int[] selectPeers(long update);

  /**
   * Handles a message, usually by mixing it into the model.
   *
   * @param staleness updates that the sender is known to have made since it wrote the message. Only
   *     other learners can make these known, so {@link AlgorithmContext#messageAge} is the measure
   *     that includes latency.
   */
  void onMessage(ParameterVector model, ParameterVector message, int sender, long staleness);

  /** Writes the message for a peer when it leaves, which on a slow link is after the update. */
  default void writeMessage(ParameterVector model, ParameterVector message, int peer) {
    message.copyFrom(model);
  }

  /**
   * Runs after each update, before {@link #selectPeers}; may change the model. A learner that has
   * finished training goes on calling both while others still train.
   */
  default void afterUpdate(ParameterVector model, long update) {}

  /** An algorithm of this kind whose messages are named arrays of any size. */
  interface WithArrays extends AsynchronousAlgorithm {
    /** Makes the message for a peer when it leaves; may change the model. */
    Message makeMessage(ParameterVector model, int peer);

    /** Handles a message, with the other arguments of the method for vectors. */
    void onMessage(ParameterVector model, Message message, int sender, long staleness);

    @Override
    default void onMessage(
        ParameterVector model, ParameterVector message, int sender, long staleness) {
      throw new IllegalStateException("an algorithm with arrays gets no vectors");
    }
  }
}
