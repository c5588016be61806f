package dev.starling.learning.stage;

import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;

/**
 * Multiplexes a stage's pipeline messages and its gossip with other replicas onto the host, which
 * takes one message at a time. Acts as the host for the gossip protocol. Used by one thread.
 */
final class StageSender implements LearnerEffects {
  private final MicroBatchScheduler passes;
  private final PeerMessage peerMessage = new PeerMessage();
  private LearnerEffects host;
  private PeerMessage waiting;
  private boolean isSending;
  private boolean isOfPasses;

  StageSender(MicroBatchScheduler passes) {
    this.passes = passes;
  }

  /** Sets the host for the current input. */
  StageSender to(LearnerEffects effects) {
    host = effects;
    return this;
  }

  boolean isSending() {
    return isSending;
  }

  /** Ends the send in flight, and returns whether it was a pipeline message. */
  boolean end() {
    isSending = false;
    return isOfPasses;
  }

  /** Sends the next waiting message, unless one is in flight. */
  void sendNext(long ownVersion) {
    if (!isSending && waiting != null) {
      PeerMessage next = waiting;
      waiting = null;
      send(next);
    }
    if (!isSending && passes.fill(peerMessage)) {
      peerMessage.carryVersions(null, ownVersion, 0);
      isSending = true;
      isOfPasses = true;
      host.send(peerMessage);
    }
  }

  @Override
  public void push(int peer) {
    isSending = true;
    isOfPasses = false;
    host.push(peer);
  }

  @Override
  public void send(PeerMessage next) {
    if (isSending) {
      waiting = next;
      return;
    }
    isSending = true;
    isOfPasses = false;
    host.send(next);
  }

  @Override
  public void wakeAt(Wake kind, long deadlineNs) {
    host.wakeAt(kind, deadlineNs);
  }

  @Override
  public void record(Measure measure, double value) {
    host.record(measure, value);
  }

  @Override
  public void quarantined(String reason) {
    host.quarantined(reason);
  }
}
