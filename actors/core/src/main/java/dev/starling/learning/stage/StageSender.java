package dev.starling.learning.stage;

import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;

/**
 * Sends what a stage has for its neighbours and what it has for like stages, one thing at a time,
 * as hosts take them. To those who speak to like stages it looks like the host. Used by one thread.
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

  /** The host of the input under way. */
  StageSender to(LearnerEffects effects) {
    host = effects;
    return this;
  }

  boolean isSending() {
    return isSending;
  }

  /** What was sent last has been dealt with; returns whether it was a pass. */
  boolean end() {
    isSending = false;
    return isOfPasses;
  }

  /** Sends what waits, unless something is under way. */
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
