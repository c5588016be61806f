package dev.starling.learning.mixing;

import dev.starling.learning.message.LearnerEffects;

/** A protocol that sends after the learner's own updates, and leaves the gossip clock stopped. */
public interface UpdateDrivenProtocol extends GossipProtocol {
  @Override
  default boolean isByUpdates() {
    return true;
  }

  @Override
  default void armGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {}

  @Override
  default void resumeGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {}
}
