package dev.starling.learning.mixing;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.VersionVector;

/**
 * The pluggable communication strategy of a learner: what it sends when its gossip clock ticks, and
 * how it handles its peers' messages. The learner keeps the clocks and the lifecycle. The protocol
 * decides what to send, mixes received models into a {@link MixedModel}, and tracks interactions in
 * progress in bounded memory. Used by one thread.
 */
public interface GossipProtocol extends AutoCloseable {

  /** Whether the previous push or exchange is still in progress, so that no new one can start. */
  boolean isBusy();

  /** Whether the host is sending a message for this learner. */
  boolean isSending();

  /** Returns the sequence number of the last push or exchange started. */
  long sequence();

  /** Handles timeouts on a tick of the gossip clock. Called before {@link #isBusy()}. */
  void onTick(long nowNs, LearnerEffects effects);

  /** Starts a push or exchange with {@code peer}. Must not be called while busy. */
  void begin(int peer, long nowNs, LearnerEffects effects);

  /**
   * Handles a frame addressed to this learner.
   *
   * @param replacing whether θ has diverged and is to be replaced rather than mixed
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

  /** Reports a completed update to the gossip clock, if this protocol uses that clock. */
  default void advanceGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {
    clock.onOwnUpdate(nowNs, effects);
  }

  /** Tells the update-rate estimate how many learners it averages over. */
  default void countHeard(UpdateRateEstimator rates, LivePeers peers, VersionVector versions) {
    rates.heard(peers.countHeard(versions));
  }

  /** Whether the gossip timer currently serves the protocol's timeouts, not the gossip clock. */
  default boolean keepsOwnTime() {
    return false;
  }

  /**
   * Returns the earliest time at which the link allows the next update; at most {@code nowNs} if
   * there is no limit. Called once after each update.
   */
  default long nextUpdateNs(long nowNs) {
    return nowNs;
  }

  /** Whether the next update must wait until the previous round is mixed. */
  default boolean isWaiting() {
    return false;
  }

  /** Whether the data to be sent has diverged, even if the model has not. */
  default boolean isBroken() {
    return false;
  }

  /**
   * Signals that the learner starts training from its current model.
   *
   * @param isFinished whether the learner has already made all its updates
   */
  default void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {}

  /**
   * Decides whether the mini-batch that is due may run.
   *
   * @param isFinished whether the learner has made all its updates
   * @return true to run it now; if false, the protocol schedules another {@code Wake.STEP}
   */
  default boolean mayStep(boolean isFinished, long nowNs, LearnerEffects effects) {
    return true;
  }

  /** Signals that a mini-batch and its optimizer step are done. */
  default void onStepped(long nowNs, LearnerEffects effects) {}

  /**
   * Signals that an update is complete.
   *
   * @param check must pass before the protocol sends the model
   * @param isLast whether this is the learner's final update
   * @return false if the protocol found that the model or its message has diverged
   */
  default boolean onUpdate(ModelCheck check, boolean isLast, long nowNs, LearnerEffects effects) {
    return true;
  }

  /** Signals that the learner has ended its final update and schedules no further step. */
  default void onFinished(long nowNs, LearnerEffects effects) {}

  /** Signals that the learner's model is missing or has diverged, and that it awaits a peer's. */
  default void onModelLost(long nowNs, LearnerEffects effects) {}

  /** Reports the outcome of the last send request. */
  void onSent(Offer outcome, long nowNs, LearnerEffects effects);

  /** Signals that the set of reachable learners has changed. */
  void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects);

  /** Prefetches the fields that every input reads; see {@code LearnerPrefetcher}. */
  default long prefetch() {
    return 0;
  }

  /** Prefetches the additional fields that handling a frame reads. */
  default long prefetchIncoming() {
    return 0;
  }

  /** Prefetches the table of recent senders, which those fields point to. */
  default long prefetchSources() {
    return 0;
  }

  /** Abandons all transfers in progress, because θ is lost or no longer changes. */
  void abandonAll();

  /** Saves the counters that keep sequence numbers unique, but no transfer in progress. */
  void save(StateWriter out);

  /** Continues above the saved sequence numbers, which may be of an earlier incarnation. */
  void restore(StateReader in);

  @Override
  void close();

  /** The result of handling a frame. */
  enum Mixed {
    /** No model was completed. */
    NOTHING,
    /** A complete model was mixed in. */
    MODEL,
    /** A received model replaced the diverged one. */
    REPLACEMENT
  }
}
