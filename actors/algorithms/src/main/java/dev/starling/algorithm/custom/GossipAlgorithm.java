package dev.starling.algorithm.custom;

import dev.starling.algorithm.Message;
import dev.starling.params.ParameterVector;

/**
 * A user's algorithm that sends as {@code gossip} does: at the times of a Poisson process, each
 * time to one random neighbour, and at the rate that the staleness target requires or that {@code
 * gossip.rate} fixes. The class decides what a message holds and how it is mixed.
 *
 * <p>A message is one vector as long as the model, unless the class is a {@link WithArrays}. It may
 * be lost or late. It is never delivered twice, in part, or after a newer one from the same sender.
 * For the staleness, a delivered message counts as mixed, whatever weight the class gives it.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public interface GossipAlgorithm extends CustomAlgorithm {
  /**
   * Handles a message, usually by mixing it into the model.
   *
   * @param age the {@linkplain AlgorithmContext#messageAge message's age} in updates
   */
  void onMessage(ParameterVector model, ParameterVector message, int sender, double age);

  /** Writes the message for a peer when it leaves; may change the model. */
  default void writeMessage(ParameterVector model, ParameterVector message, int peer) {
    message.copyFrom(model);
  }

  /**
   * Runs after each update; may change the model.
   *
   * @param update the number of updates so far, from 1
   */
  default void afterUpdate(ParameterVector model, long update) {}

  /** An algorithm of this kind whose messages are named arrays of any size. */
  interface WithArrays extends GossipAlgorithm {
    /** Makes the message for a peer when it leaves; may change the model. */
    Message makeMessage(ParameterVector model, int peer);

    /** Handles a message, with the other arguments of the method for vectors. */
    void onMessage(ParameterVector model, Message message, int sender, double age);

    @Override
    default void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      throw new IllegalStateException("an algorithm with arrays gets no vectors");
    }
  }
}
