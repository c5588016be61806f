package dev.starling.cluster.lane;

import dev.starling.actor.StartingState;
import dev.starling.actor.StateSource;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounters;

/**
 * The state from which a slot's learner starts, and the counters that it inherits. Used by one
 * thread.
 */
final class SlotInitialState {
  private final long updates;

  /** Dropped once a restored learner has started, to free the checkpoint image. */
  private StartingState state;

  /** The learner's counters in the checkpoint; null if the learner was not restored. */
  private LearnerCounters restored;

  /**
   * @param updates update count of the model in {@code state}
   */
  SlotInitialState(StartingState state, long updates) {
    this.state = state;
    this.updates = updates;
  }

  /** Returns the update count of the initial model. */
  long updates() {
    return updates;
  }

  /** Replaces the starting state of a learner that joins by the run's churn schedule. */
  void changeTo(StartingState next) {
    state = next;
  }

  /** Returns whether the learner will resume from a saved state. */
  boolean isRestored() {
    return state.isSaved();
  }

  /**
   * Starts the clocks of {@code learner}.
   *
   * @param inputs the input port of {@code learner}
   * @param elapsedNs time since the run's clocks started
   */
  void begin(Learner learner, LearnerInputs inputs, long elapsedNs, long nowNs) {
    switch (state.source()) {
      case NEW -> inputs.start(nowNs);
      case NEXT_PUSH -> inputs.awaitModel(updates, elapsedNs, nowNs);
      case CHECKPOINT, HANDED_OVER -> {
        inputs.onRestored(state.saved().get(), nowNs);
        if (state.source() == StateSource.HANDED_OVER) {
          learner.continueAfterMove(elapsedNs, nowNs);
        } else {
          learner.catchUpWithRun(elapsedNs, nowNs);
        }
        restored = learner.counters().snapshot();
        state = StartingState.NEW;
      }
    }
  }

  /** Returns {@code counters} minus the values restored from the checkpoint. */
  LearnerCounters countedSince(LearnerCounters counters) {
    return restored == null ? counters : counters.minus(restored);
  }
}
