package dev.starling.actor;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * An actor's interface to the lane (worker thread) that runs its learner. All calls come from the
 * lane's own thread, where the dispatcher runs each learner's mailbox.
 */
public interface LearnerLane {

  /** Returns the name of the lane's node. */
  String node();

  /** Whether the run is prepared on this node, so that {@link #learnerSlot} will succeed. */
  boolean isPrepared(String runId);

  /**
   * Starts to load a learner's training rows, without blocking.
   *
   * @return empty if the node holds all rows of the prepared run; else a stage that completes on
   *     any thread, with a {@link java.util.concurrent.CancellationException} if the run is stopped
   */
  Optional<CompletionStage<?>> loadRows(int learner);

  /** Frees the rows that {@link #loadRows} has loaded for a run. */
  void releaseRows(String runId, int learner);

  /**
   * Looks up the state from which a restarting learner of the prepared run can resume. Does not
   * block. The result completes on any thread and never exceptionally; it is {@link
   * StartingState#NEXT_PUSH} if no readable state exists.
   */
  CompletionStage<StartingState> find(String runId, int learner);

  /**
   * Builds the learner and registers it in the lane's table. Its frames are mixed from now on; its
   * clocks start with the run's, or at once if those are already running.
   *
   * @param state the initial state; an incompatible saved state is reported and ignored
   * @param self receives {@link LearnerMessage.Step} when a mini-batch is due
   */
  Slot learnerSlot(
      String runId,
      int learner,
      int incarnation,
      StartingState state,
      ActorRef<LearnerMessage> self);

  /**
   * Returns the line that other machines may be told about an exception of a learner of the
   * prepared run. The exception's own message may quote the node's data.
   */
  String describeFailure(int learner, Throwable fault);

  /** A learner's slot on its lane. */
  interface Slot {

    /** Returns the incarnation that took the slot. */
    int incarnation();

    /** Returns the source of the learner's initial model. */
    StateSource source();

    /** Returns the number of the learner's updates in its model, across all incarnations. */
    long updates();

    /** Whether the learner still holds the slot; the lane reclaims it when the run ends. */
    boolean isTaken();

    /** Runs the mini-batch that is due. */
    void step();

    /**
     * Releases the slot like {@link #leave}, and saves the learner's state. Does not block.
     *
     * @return a stage that completes on any thread and never exceptionally, once the state is saved
     *     or the attempt is abandoned
     */
    CompletionStage<Void> handOver();

    /** Unregisters the learner and frees its memory. Idempotent. */
    void leave();
  }
}
