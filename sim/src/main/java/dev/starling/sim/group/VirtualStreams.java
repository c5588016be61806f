package dev.starling.sim.group;

import dev.starling.group.ModelPort;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.exchange.ExchangeHost;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.Offer;
import dev.starling.params.ParameterView;
import dev.starling.wire.FrameWriter;

/**
 * The {@link ModelPort} of a simulated node. Each slice of θ is copied when its frame is sent, and
 * the streams take turns on the uplink. Unlike a real sender, this one never checks the values of a
 * frame, so a simulation relies on the member's and the receiver's checks alone.
 */
final class VirtualStreams implements ModelPort {
  /** The most words of a frame. As on a real link, frames end inside the mirror's blocks. */
  static final int MAX_FRAME_LENGTH = 3_000;

  private final VirtualNode node;
  private final ExternalLearner learner;
  private final VirtualGroup group;

  /** Distinguishes this node's frames from those of all others. */
  private final int session;

  private final Transfer[] transfers = new Transfer[ExternalLearner.SLOTS];

  /** By slot: the time at which the stream's last frame will have left. */
  private final long[] drainedNs = new long[ExternalLearner.SLOTS];

  private final ExchangeFrame part = new ExchangeFrame();
  private final ParameterView slice = new ParameterView();
  private long bytesSent;

  private static final class Transfer {
    VirtualNode receiver;
    long sequence;
    final long[] versions = new long[ExternalLearner.SLOTS];

    /** The next parameter; −1 before the frame of versions. */
    int next = -1;

    Offer outcome;
  }

  VirtualStreams(VirtualNode node, ExternalLearner learner, VirtualGroup group) {
    this.node = node;
    this.learner = learner;
    this.group = group;
    session = group.nextSession();
  }

  /** Returns the bytes of the frames sent since the last call. */
  long takeBytesSent() {
    long bytes = bytesSent;
    bytesSent = 0;
    return bytes;
  }

  @Override
  public int maxPayloadBytes(int slot) {
    if (node.holderOf(slot) == null) {
      return ExchangeHost.NOT_CONNECTED;
    }
    return hasRoom(slot) ? MAX_FRAME_LENGTH * Float.BYTES : ExchangeHost.FULL;
  }

  /** A stream buffers what the link sends until the next duty cycle. */
  private boolean hasRoom(int slot) {
    long waitNs = drainedNs[slot] - VirtualNode.CYCLE_NS - group.nowNs();
    if (waitNs > 0) {
      node.wakeAfter(Math.max(waitNs, VirtualNode.CYCLE_NS));
    }
    return waitNs <= 0;
  }

  @Override
  public boolean send(ExchangeFrame frame) {
    transmit(frame, node.holderOf(frame.target()));
    return true;
  }

  @Override
  public void begin(int slot) {
    Transfer transfer = new Transfer();
    learner.versions().copyTo(transfer.versions);
    transfer.receiver = node.holderOf(slot);
    transfer.sequence = learner.pushSequence();
    transfer.outcome = transfer.receiver == null ? Offer.NOT_CONNECTED : null;
    transfers[slot] = transfer;
  }

  @Override
  public int advance(int slot) {
    Transfer transfer = transfers[slot];
    int frames = 0;
    while (transfer.outcome == null) {
      if (transfer.next == learner.parameters().length()) {
        transfer.outcome = Offer.SENT;
      } else if (!transfer.receiver.isAlive()) {
        transfer.outcome = transfer.next < 0 ? Offer.NOT_CONNECTED : Offer.ABANDONED;
      } else if (hasRoom(slot)) {
        sendNext(slot, transfer);
        frames++;
      } else {
        break;
      }
    }
    return frames;
  }

  private void sendNext(int slot, Transfer transfer) {
    part.aim(learner.id(), slot, transfer.sequence, transfer.versions[learner.id()], 0);
    if (transfer.next < 0) {
      part.carry(FrameKind.PUSH_VERSIONS, transfer.versions, 0, transfer.versions.length);
      transfer.next = 0;
    } else {
      int count = Math.min(MAX_FRAME_LENGTH, learner.parameters().length() - transfer.next);
      slice.wrap(learner.parameters(), transfer.next, count);
      part.carry(FrameKind.PUSH_PARAMETERS, transfer.next, slice);
      transfer.next += count;
    }
    transmit(part, transfer.receiver);
  }

  private void transmit(ExchangeFrame frame, VirtualNode receiver) {
    int bytes =
        frame.carriesVersions()
            ? FrameWriter.versionFrameBytes(frame.length())
            : FrameWriter.parameterFrameBytes(frame.length());
    bytesSent += bytes;
    drainedNs[frame.target()] =
        group.send(
            node.machine(),
            receiver.machine(),
            frame,
            bytes,
            copy -> receiver.onFrame(copy, session));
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
}
