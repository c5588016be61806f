package dev.starling.run;

import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.settings.Anneal;
import java.util.BitSet;

/**
 * Records every input of one learner for deterministic replay. A host calls each method just before
 * the learner's method of the same name, with the same arguments, and passes the learner the
 * effects that {@link #recording} returns. Called on the learner's thread, from before its start
 * until it has stopped. An input is ignored by default.
 */
public interface InputLog {
  InputLog NONE = performing -> performing;

  default void onStart(long nowNs) {}

  /** Records a restart without a checkpoint: the learner knows its progress and awaits a model. */
  default void onAwaitModel(long updatesMade, long elapsedNs, long nowNs) {}

  /** Records a restart from a checkpoint. The checkpoint itself is not logged. */
  default void onRestored(long nowNs) {}

  /** Records that the next mini-batch is due. */
  default void onStep(long nowNs) {}

  /** Records that the next push is due. */
  default void onGossipTick(long nowNs) {}

  /** Records a received frame, which is valid only during this call. */
  default void onFrame(FrameView frame, long nowNs) {}

  /** Records the outcome of the last send. */
  default void onPushSent(Offer outcome, long nowNs) {}

  /** Records a change in the set of reachable learners. */
  default void onPeersChanged(BitSet live, long nowNs) {}

  default void onPlan(GossipPlan plan, long nowNs) {}

  /** Records time that the host has left out of its clock, which virtual time never does. */
  default void onStall(long stalledNs, long nowNs) {}

  /** Records the anneal of a plateau schedule. */
  default void onAnneal(Anneal anneal, long nowNs) {}

  default void onStop(long nowNs) {}

  /**
   * Ends the log with the learner's final state. No call follows.
   *
   * @param learner closed as soon as this method returns
   */
  default void onEnd(Learner learner) {}

  /** Returns effects that are logged and then delegated to {@code performing}. */
  LearnerEffects recording(LearnerEffects performing);
}
