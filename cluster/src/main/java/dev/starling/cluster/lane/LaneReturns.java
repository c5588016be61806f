package dev.starling.cluster.lane;

import dev.starling.learning.Learner;

/**
 * Evaluates and reports the learners of a lane that resume after a failure or a migration, each on
 * the model that it resumes with. Used by the lane's thread.
 */
final class LaneReturns {
  /** Caps the evaluations, because each one delays frames and thousands of learners may resume. */
  private static final int MAX_SCORED = 256;

  private final PreparedRun prepared;
  private final LaneRun run;
  private int scored;

  LaneReturns(PreparedRun prepared, LaneRun run) {
    this.prepared = prepared;
    this.run = run;
  }

  /**
   * Reports a learner that has obtained its model and not yet used it. A learner in its first
   * incarnation of the run is not reported.
   *
   * @param donor the peer that pushed the model, or {@link ResumedLearner#NOBODY}
   */
  void note(LearnerSlot slot, ModelOrigin origin, int donor) {
    if (slot.incarnation() > prepared.description().checkpoints().firstIncarnation()) {
      Learner learner = slot.learner();
      prepared
          .listener()
          .onResumed(
              new ResumedLearner(
                  learner.id(),
                  slot.incarnation(),
                  learner.updatesMade(),
                  origin,
                  donor,
                  accuracyOf(learner)));
    }
  }

  private double accuracyOf(Learner learner) {
    if (scored == MAX_SCORED) {
      return Double.NaN;
    }
    scored++;
    return run.evaluate(learner, prepared.assembly().curvePart()).accuracy();
  }
}
