package dev.starling.actor;

import dev.starling.params.StateReader;
import java.util.function.Supplier;

/**
 * The initial state of a learner that takes a slot.
 *
 * @param saved supplies a new reader at the start of the saved state on each call; null unless the
 *     source is a checkpoint or a hand-over
 * @param knownUpdates the learner's last known update count, used if there is no saved state
 * @param hasAllSteps whether the saved state counts every step that the learner has ever taken
 */
public record StartingState(
    StateSource source, Supplier<StateReader> saved, long knownUpdates, boolean hasAllSteps) {
  /** Starts from a freshly initialised model. */
  public static final StartingState NEW = new StartingState(StateSource.NEW, null, 0, false);

  /** Starts from the next model received. */
  public static final StartingState NEXT_PUSH =
      new StartingState(StateSource.NEXT_PUSH, null, 0, false);

  public StartingState {
    if ((source == StateSource.CHECKPOINT || source == StateSource.HANDED_OVER)
        != (saved != null)) {
      throw new IllegalArgumentException(source + " with saved state " + saved);
    }
  }

  /** Returns a state that resumes from the checkpoint in {@code saved}. */
  public static StartingState of(Supplier<StateReader> saved) {
    return new StartingState(StateSource.CHECKPOINT, saved, 0, false);
  }

  /** Returns a state that continues where the learner's previous node has stopped it. */
  public static StartingState handedOver(Supplier<StateReader> saved, boolean hasAllSteps) {
    return new StartingState(StateSource.HANDED_OVER, saved, 0, hasAllSteps);
  }

  public boolean isSaved() {
    return saved != null;
  }

  /** Returns a copy with the given last known update count. */
  public StartingState knowing(long updates) {
    return new StartingState(source, saved, updates, hasAllSteps);
  }

  /**
   * Returns the fallback for an incompatible saved state: starting from the next model received.
   */
  public StartingState withoutSaved() {
    return NEXT_PUSH.knowing(knownUpdates);
  }
}
