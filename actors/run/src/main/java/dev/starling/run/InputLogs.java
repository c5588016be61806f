package dev.starling.run;

import dev.starling.learning.Learner;
import java.util.Optional;

/** Selects the learners whose inputs a host records. Called on each learner's thread. */
@FunctionalInterface
public interface InputLogs {
  InputLogs NONE = (fresh, incarnation) -> Optional.empty();

  /**
   * Returns a learner's log; empty if the learner is not recorded.
   *
   * @param fresh a learner that has been placed but not yet started
   */
  Optional<InputLog> of(Learner fresh, int incarnation);
}
