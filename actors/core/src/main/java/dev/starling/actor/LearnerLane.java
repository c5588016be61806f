package dev.starling.actor;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * An actor's interface to the lane (worker thread) that runs its learner. All calls come from the
 * lane's own thread, where the dispatcher runs each learner's mailbox.
 */
public interface LearnerLane {
  /**
   * Builds the learner and registers it in the lane's table. Its frames are mixed from now on; its
   * clocks start with the run's, or at once if those are already running.
   *
   * @param self receives {@link LearnerMessage.Step} when a mini-batch is due
   * @return empty unless the node has admitted the learner since its last slot
   */
  Optional<Slot> claimSlot(int learner, ActorRef<LearnerMessage> self);

  /** Reports an exception of a learner, which fails the run. */
  void onFailed(int learner, Throwable fault);

  /** A learner's slot on its lane. */
  interface Slot {
    /**
     * Whether the learner still holds the slot; the lane reclaims it for a move or for the next
     * run.
     */
    boolean isTaken();

    /** Runs the mini-batch that is due. */
    void step();

    /**
     * Releases the slot like {@link #leave}, writes a checkpoint if they are enabled, and then
     * tells the node. Does not block.
     *
     * @return a stage that completes on any thread and never exceptionally
     */
    CompletionStage<Void> saveAndLeave();

    /** Unregisters the learner and frees its memory. Idempotent. */
    void leave();
  }
}
