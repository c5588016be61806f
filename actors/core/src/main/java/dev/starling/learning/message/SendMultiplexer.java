package dev.starling.learning.message;

/**
 * Shares a host, which takes one message at a time, between a protocol and the protocol that it
 * wraps. Acts as the host of both, and holds back one request while another is being sent. Used by
 * one thread.
 */
public final class SendMultiplexer implements LearnerEffects {
  private static final int NOBODY = -1;

  private LearnerEffects host;
  private boolean isHostBusy;
  private int deferredPush = NOBODY;
  private PeerMessage deferredMessage;

  /** Sets the host for the current input. */
  public SendMultiplexer to(LearnerEffects effects) {
    host = effects;
    return this;
  }

  public boolean isHostBusy() {
    return isHostBusy;
  }

  /** Records that the host has reported the outcome of the message in flight. */
  public void onSent() {
    isHostBusy = false;
  }

  /** Sends the request that was held back, if there is one and the host is free. */
  public void sendDeferred() {
    int peer = deferredPush;
    PeerMessage next = deferredMessage;
    deferredPush = NOBODY;
    deferredMessage = null;
    if (peer != NOBODY) {
      push(peer);
    } else if (next != null) {
      send(next);
    }
  }

  @Override
  public void push(int peer) {
    if (isHostBusy) {
      deferredPush = peer;
    } else {
      isHostBusy = true;
      host.push(peer);
    }
  }

  @Override
  public void send(PeerMessage next) {
    if (isHostBusy) {
      deferredMessage = next;
    } else {
      isHostBusy = true;
      host.send(next);
    }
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
