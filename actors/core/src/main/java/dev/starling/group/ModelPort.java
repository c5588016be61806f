package dev.starling.group;

import dev.starling.learning.message.Offer;
import java.util.function.BooleanSupplier;

/**
 * The data plane as a {@link Member} sees it: one stream of frames to the holder of each slot, with
 * at most one transfer in progress. A call must not block, and a slow peer must not delay another.
 * Frames may be lost, but must keep their order.
 */
public interface ModelPort {
  /** Whether the stream to a slot can take a transfer. */
  boolean isConnected(int slot);

  /**
   * Begins to send the learner's versions and θ under its current sequence number.
   *
   * @param bits per parameter: 8, 16 or 32
   */
  void begin(int slot, int bits);

  /**
   * Sends the frames that the stream takes now.
   *
   * @param isIntact must be asked after each slice of θ is copied; if it returns false, that frame
   *     must be discarded, and the next call copies the slice again
   * @return the number of frames sent
   */
  int advance(int slot, BooleanSupplier isIntact);

  /** Returns, once, how the transfer has ended; null while it is in progress. */
  Offer takeOutcome(int slot);

  /** Drops the transfer in progress, without an outcome. */
  void abandon(int slot);

  /** Returns the time that quantizing the latest transfer has taken. */
  long encodingNs(int slot);
}
