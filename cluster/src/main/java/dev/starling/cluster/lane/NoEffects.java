package dev.starling.cluster.lane;

import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;

/** No-op effects, for a learner that is only inspected and then closed. */
enum NoEffects implements LearnerEffects {
  INSTANCE;

  @Override
  public void push(int peer) {}

  @Override
  public void send(PeerMessage message) {}

  @Override
  public void wakeAt(Wake kind, long deadlineNs) {}

  @Override
  public void record(Measure measure, double value) {}

  @Override
  public void quarantined(String reason) {}
}
