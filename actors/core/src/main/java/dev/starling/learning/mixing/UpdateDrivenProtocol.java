package dev.starling.learning.mixing;

import dev.starling.learning.message.LearnerEffects;

/** A protocol that sends after the learner's own updates, and leaves the gossip clock stopped. */
public interface UpdateDrivenProtocol extends GossipProtocol {
  /** Communicates after an update whose model has passed the divergence check. */
  void sendUpdate(boolean isLast, long nowNs, LearnerEffects effects);

  @Override
  default boolean onUpdate(ModelCheck check, boolean isLast, long nowNs, LearnerEffects effects) {
    if (!check.isSane()) {
      return false;
    }
    sendUpdate(isLast, nowNs, effects);
    return !isBroken();
  }

  @Override
  default boolean keepsOwnTime() {
    return true;
  }

  @Override
  default void advanceGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {}

  @Override
  default void armGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {}

  @Override
  default void resumeGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {}
}
