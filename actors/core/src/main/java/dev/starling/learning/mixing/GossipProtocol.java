package dev.starling.learning.mixing;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.VersionVector;

/**
 * What a learner says to a peer when its gossip clock ticks, and what it does with what peers say:
 * the part of a learner that can be replaced. The learner keeps the clocks and the life cycle; a
 * protocol decides what is sent, mixes what comes into a {@link MixedModel}, and keeps what it
 * needs to know of conversations under way, in bounded memory. Used by one thread.
 */
public interface GossipProtocol extends AutoCloseable {

  /** Whether the next conversation has to wait, because the last one is not over. */
  boolean isBusy();

  /** Whether the host is sending something for this learner. */
  boolean isSending();

  /** Number of the conversation begun last. */
  long sequence();

  /** A tick of the gossip clock, before {@link #isBusy()} is asked: time passes. */
  void onTick(long nowNs, LearnerEffects effects);

  /** Turns to {@code peer}; only when not busy. */
  void begin(int peer, long nowNs, LearnerEffects effects);

  /**
   * A frame for this learner has come.
   *
   * @param replacing whether θ has diverged and is to be replaced, not mixed
   */
  Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects);

  /** Schedules the next tick of the gossip clock, if this protocol uses that clock. */
  default void armGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {
    clock.arm(nowNs, effects);
  }

  /** Resumes the gossip clock of a restored learner, if this protocol uses that clock. */
  default void resumeGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {
    clock.resume(nowNs, effects);
  }

  /** Tells the update-rate estimate how many learners it averages over. */
  default void countHeard(UpdateRateEstimator rates, LivePeers peers, VersionVector versions) {
    rates.heard(peers.countHeard(versions));
  }

  /** Whether the learner turns to others after each update, and not when its gossip clock ticks. */
  default boolean isByUpdates() {
    return false;
  }

  /** Whether ticks come when the protocol asks for them, and not by the gossip clock. */
  default boolean keepsOwnTime() {
    return isByUpdates();
  }

  /**
   * Asked once after each update: when the link allows the next; at most {@code nowNs} for any
   * time.
   */
  default long nextUpdateNs(long nowNs) {
    return nowNs;
  }

  /** Whether the next update waits, because what comes of the last one is not mixed yet. */
  default boolean isWaiting() {
    return false;
  }

  /** Whether the learner has diverged in what it would send, if not in its model. */
  default boolean isBroken() {
    return false;
  }

  /**
   * The learner trains from now on, with the model that it has.
   *
   * @param isFinished whether it has made all its updates already
   */
  default void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {}

  /**
   * A mini-batch is due.
   *
   * @param isFinished whether the learner has made all its updates, and makes no more
   * @return whether it can be made now; else the protocol asks for another {@code Wake.STEP}
   */
  default boolean mayStep(boolean isFinished, long nowNs, LearnerEffects effects) {
    return true;
  }

  /** A mini-batch has been made, and its step taken. */
  default void onStepped(long nowNs, LearnerEffects effects) {}

  /** The learner has made an update; {@code isLast}: it makes no more. */
  default void onUpdate(boolean isLast, long nowNs, LearnerEffects effects) {}

  /** The learner has just ended its last update, and asks for no further step. */
  default void onFinished(long nowNs, LearnerEffects effects) {}

  /** The learner has no model, or one that has diverged, and waits for another's. */
  default void onModelLost(long nowNs, LearnerEffects effects) {}

  /** What the host was asked to send last has been dealt with. */
  void onSent(Offer outcome, long nowNs, LearnerEffects effects);

  /** Who can be reached has changed. */
  void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects);

  /** For {@code LearnerPrefetcher}: what any input reads. */
  default long prefetch() {
    return 0;
  }

  /** What a frame reads beside that. */
  default long prefetchIncoming() {
    return 0;
  }

  /** What it finds through that: who has sent lately. */
  default long prefetchSources() {
    return 0;
  }

  /** Gives up all that is under way, because θ is gone or changes no more. */
  void abandonAll();

  /** Saves what keeps numbers unique; conversations under way are lost with their learner. */
  void save(StateWriter out);

  /** Goes on above the numbers saved, which may be those of an earlier incarnation. */
  void restore(StateReader in);

  @Override
  void close();

  /** What a frame brought about. */
  enum Mixed {
    /** Nothing that is whole. */
    NOTHING,
    /** A model was mixed in whole. */
    MODEL,
    /** A model has replaced one that had diverged. */
    REPLACEMENT
  }
}
