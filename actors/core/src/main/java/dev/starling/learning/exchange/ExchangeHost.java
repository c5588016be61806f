package dev.starling.learning.exchange;

/**
 * The transport and the local learners of a {@link MachineExchange}. Frames are borrowed for the
 * duration of a call. Called on the thread of the exchange.
 */
public interface ExchangeHost {
  /** The result of {@link #maxPayloadBytes} while the link is back-pressured. */
  int FULL = 0;

  /** The result of {@link #maxPayloadBytes} for a peer that cannot be reached. */
  int NOT_CONNECTED = -1;

  /**
   * Returns the largest payload of the next frame to {@code peer}, at least 16 bytes; or {@link
   * #FULL} or {@link #NOT_CONNECTED}.
   */
  int maxPayloadBytes(int peer);

  /**
   * Sends a frame to another machine, directly after {@link #maxPayloadBytes} for its target.
   * Frames to one peer must arrive in order or not at all.
   *
   * @return false if the transport refused the frame
   */
  boolean send(ExchangeFrame frame);

  /** Reports that the last frame of a request or reply was sent. */
  default void onSent(int peer) {}

  /** Hands a frame to every learner of this machine; may change the frame's target. */
  void deliver(ExchangeFrame frame);

  /** Hands a frame to its target, the learner of the exchange. */
  void deliverToOwn(ExchangeFrame frame);

  /** Returns a clock for timing the quantizer; by default constant, as in virtual time. */
  default long cpuNs() {
    return 0;
  }
}
