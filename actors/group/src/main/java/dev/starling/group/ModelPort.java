package dev.starling.group;

import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.message.Offer;

/**
 * The data plane as a {@link Member} sees it: one stream of frames to the holder of each slot. A
 * stream carries the frames of exchanges, and at most one transfer of a whole model. A call must
 * not block, and a slow peer must not delay another. Frames may be lost, but must keep their order.
 */
public interface ModelPort {
  /** See {@link ExchangeHost#maxPayloadBytes}. */
  int maxPayloadBytes(int slot);

  /** See {@link ExchangeHost#send}. */
  boolean send(ExchangeFrame frame);

  /** Begins to send the learner's versions and θ, exactly, under its current sequence number. */
  void begin(int slot);

  /** Sends the frames of the transfer that the stream takes now, and returns their number. */
  int advance(int slot);

  /** Returns, once, how the transfer has ended; null while it is in progress. */
  Offer takeOutcome(int slot);

  /** Drops the transfer in progress, without an outcome. */
  void abandon(int slot);
}
