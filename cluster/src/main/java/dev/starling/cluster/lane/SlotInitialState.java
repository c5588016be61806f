package dev.starling.cluster.lane;

import dev.starling.actor.StartingState;
import dev.starling.actor.StateSource;
import dev.starling.run.LearnerHost;

/** The state from which a slot's learner starts. Used by one thread. */
final class SlotInitialState {
  private final long updates;

  /** Dropped once a restored learner has started, to free the checkpoint image. */
  private StartingState state;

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
   * Starts the clocks of the host's learner.
   *
   * @param elapsedNs time since the run's clocks started
   */
  void begin(LearnerHost host, long elapsedNs, long nowNs) {
    switch (state.source()) {
      case NEW -> host.start(nowNs);
      case NEXT_PUSH -> host.awaitModel(updates, elapsedNs, nowNs);
      case CHECKPOINT, HANDED_OVER -> {
        host.restore(state.saved().get(), nowNs);
        if (state.source() == StateSource.HANDED_OVER) {
          host.learner().continueAfterMove(elapsedNs, nowNs);
        } else {
          host.learner().catchUpWithRun(elapsedNs, nowNs);
        }

        state = StartingState.NEW;
      }
    }
  }
}
