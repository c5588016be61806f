package dev.starling.sim;

import dev.starling.params.ParameterVector;
import java.util.ArrayDeque;

/**
 * A learner's rate-limited outgoing link. It sends one frame at a time, round-robin over the queued
 * messages. Used by one thread.
 */
final class Link {
  private final ArrayDeque<Sending> sendings = new ArrayDeque<>();

  boolean isIdle() {
    return sendings.isEmpty();
  }

  void add(Sending sending) {
    sendings.addLast(sending);
  }

  /** Returns the message whose frame is being sent. */
  Sending current() {
    return sendings.peekFirst();
  }

  /** Completes the current frame, and requeues its message unless that was the last frame. */
  void turn() {
    Sending served = sendings.pollFirst();
    served.nextFrame++;
    if (served.nextFrame < served.frames) {
      sendings.addLast(served);
    }
  }

  /** Removes and returns the current message; null if there is none. */
  Sending abandonNext() {
    return sendings.pollFirst();
  }

  /** A message that is being sent. */
  static final class Sending {
    final SentMessage message;
    final ParameterVector parameters;
    final int frames;
    final MessageInFlight first;
    final MessageInFlight second;
    int nextFrame;

    /**
     * Creates the entry.
     *
     * @param parameters the source's vector; null if the message has no parameters
     * @param first null if the message will be lost, which still occupies the link
     * @param second null unless the network duplicates the message
     */
    Sending(
        SentMessage message,
        ParameterVector parameters,
        int frames,
        MessageInFlight first,
        MessageInFlight second) {
      this.message = message;
      this.parameters = parameters;
      this.frames = frames;
      this.first = first;
      this.second = second;
    }
  }
}
