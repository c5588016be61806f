package dev.starling.run;

import dev.starling.privacy.DpSgdPlan;
import dev.starling.privacy.StepAccount;

/**
 * Supplies the learners of one node with their plans of DP-SGD, and caps their steps. Thread-safe.
 */
public interface PrivacyPlans {

  DpSgdPlan planOf(int learner);

  /** Returns the account of a learner in real time, where its earlier incarnations may be lost. */
  StepAccount accountOf(int learner, int incarnation);

  /**
   * Prepares the account for the learner's later incarnations. Call when the clocks start on the
   * node of its first one, and not earlier: until then, the learner may still be placed elsewhere.
   */
  default void openAccount(int learner) {}
}
