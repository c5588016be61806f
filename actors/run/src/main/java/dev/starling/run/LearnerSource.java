package dev.starling.run;

import dev.starling.learning.Learner;

/** Creates the learners that a host runs. */
@FunctionalInterface
public interface LearnerSource {

  /**
   * Returns a learner that has not been started. The host closes it.
   *
   * @param incarnation 0 at first, incremented at each restart
   */
  Learner newLearner(int id, int incarnation);

  /** Returns the compute-speed factor of a free-running learner. */
  default double speed(int id) {
    return 1;
  }
}
