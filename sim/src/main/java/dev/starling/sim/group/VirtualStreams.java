package dev.starling.sim.group;

import dev.starling.group.ModelPort;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.Offer;
import java.util.function.BooleanSupplier;

/**
 * The {@link ModelPort} of a simulated node. Each slice of θ is copied when its frame is sent, and
 * the streams take turns on the uplink. Unlike a real sender, this one never checks the values of a
 * frame, so a simulation relies on the member's and the receiver's checks alone.
 */
final class VirtualStreams implements ModelPort {
  private final VirtualNode node;
  private final ExternalLearner learner;
  private final GroupNetwork network;
  private final EventQueue events;
  private final int session;
  private final Transfer[] transfers = new Transfer[ExternalLearner.SLOTS];

  /** By slot: the time at which the stream's last frame will have left. */
  private final long[] drainedNs = new long[ExternalLearner.SLOTS];

  private long bytesSent;

  private static final class Transfer {
    VirtualNode receiver;
    GroupFrame.Head head;
    int bits;

    /** The next parameter; −1 before the frame of versions. */
    int next = -1;

    Offer outcome;
  }

  /**
   * @param session distinguishes this node's frames from those of all others
   */
  VirtualStreams(
      VirtualNode node,
      ExternalLearner learner,
      GroupNetwork network,
      EventQueue events,
      int session) {
    this.node = node;
    this.learner = learner;
    this.network = network;
    this.events = events;
    this.session = session;
  }

  /** Returns the bytes of the frames sent since the last call. */
  long takeBytesSent() {
    long bytes = bytesSent;
    bytesSent = 0;
    return bytes;
  }

  @Override
  public boolean isConnected(int slot) {
    return node.holderOf(slot) != null;
  }

  @Override
  public void begin(int slot, int bits) {
    long[] versions = new long[ExternalLearner.SLOTS];
    learner.versions().copyTo(versions);
    Transfer transfer = new Transfer();
    transfer.receiver = node.holderOf(slot);
    transfer.head =
        new GroupFrame.Head(session, learner.id(), slot, learner.pushSequence(), versions);
    transfer.bits = bits;
    transfer.outcome = transfer.receiver == null ? Offer.NOT_CONNECTED : null;
    transfers[slot] = transfer;
  }

  @Override
  public int advance(int slot, BooleanSupplier isIntact) {
    Transfer transfer = transfers[slot];
    int frames = 0;
    while (transfer.outcome == null) {
      // A stream buffers what the link sends until the next duty cycle.
      long waitNs = drainedNs[slot] - VirtualNode.CYCLE_NS - events.nowNs();
      if (transfer.next == learner.parameters().length()) {
        transfer.outcome = Offer.SENT;
      } else if (!transfer.receiver.isAlive()) {
        transfer.outcome = transfer.next < 0 ? Offer.NOT_CONNECTED : Offer.ABANDONED;
      } else if (waitNs > 0 || !isIntact.getAsBoolean()) {
        node.wakeAfter(Math.max(waitNs, VirtualNode.CYCLE_NS));
        break;
      } else {
        sendNext(slot, transfer);
        frames++;
      }
    }
    return frames;
  }

  private void sendNext(int slot, Transfer transfer) {
    GroupFrame frame = network.borrow();
    int bytes =
        transfer.next < 0
            ? frame.fillVersions(transfer.head)
            : frame.fillParameters(
                transfer.head,
                learner.parameters(),
                transfer.next,
                transfer.bits,
                network.quantizer());
    transfer.next = transfer.next < 0 ? 0 : transfer.next + frame.length();
    bytesSent += bytes;
    drainedNs[slot] = network.send(node.machine(), transfer.receiver, frame, bytes);
  }

  @Override
  public Offer takeOutcome(int slot) {
    Offer outcome = transfers[slot].outcome;
    if (outcome != null) {
      transfers[slot] = null;
      // The stream is free for a transfer that has waited.
      node.wake();
    }
    return outcome;
  }

  @Override
  public void abandon(int slot) {
    transfers[slot] = null;
  }

  /** Computing takes no virtual time. */
  @Override
  public long encodingNs(int slot) {
    return 0;
  }
}
