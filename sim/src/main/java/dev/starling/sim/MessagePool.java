package dev.starling.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * A pool of {@link MessageInFlight} buffers, which owns their memory. It grows to the peak number
 * of messages in flight, up to {@value #MOST_BYTES} bytes of parameters. Used by one thread.
 */
final class MessagePool implements AutoCloseable {
  private static final long MOST_BYTES = 8L << 30;

  private final FrameCut cut;
  private final List<MessageInFlight> all = new ArrayList<>();
  private final ArrayDeque<MessageInFlight> idle = new ArrayDeque<>();

  MessagePool(FrameCut cut) {
    this.cut = cut;
  }

  MessageInFlight take() {
    MessageInFlight flight = idle.poll();
    if (flight == null) {
      requireRoom();
      flight = new MessageInFlight(cut);
      all.add(flight);
    }
    return flight;
  }

  void giveBack(MessageInFlight flight) {
    idle.push(flight);
  }

  int inFlight() {
    return all.size() - idle.size();
  }

  @Override
  public void close() {
    all.forEach(MessageInFlight::close);
    all.clear();
    idle.clear();
  }

  private void requireRoom() {
    long bytes = (all.size() + 1L) * cut.parameters() * Float.BYTES;
    if (bytes > MOST_BYTES) {
      throw new IllegalStateException(
          all.size()
              + " pushes of "
              + cut.parameters()
              + " parameters are in flight at once, more than "
              + MOST_BYTES
              + " bytes: shorten network.latency or lower the gossip rate");
    }
  }
}
