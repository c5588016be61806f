package dev.starling.run;

import dev.starling.privacy.DpSgdPlan;
import dev.starling.privacy.StepAccount;
import java.util.Optional;

/**
 * Supplies the learners of one node with their plans of DP-SGD, and caps their steps. Thread-safe.
 */
public interface PrivacyPlans {

  DpSgdPlan planOf(int learner);

  /** Returns the account of a learner in real time, where its earlier incarnations may be lost. */
  StepAccount accountOf(int learner, int incarnation);

  /** Returns why an incarnation's account allows no step, although steps may be left. */
  default Optional<String> refusalOf(int learner, int incarnation) {
    return Optional.empty();
  }

  /**
   * Prepares the account for the learner's later incarnations. Call when the clocks start on the
   * node of its first one, and not earlier: until then, the learner may still be placed elsewhere.
   */
  default void openAccount(int learner) {}
}
