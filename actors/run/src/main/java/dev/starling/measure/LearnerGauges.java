package dev.starling.measure;

import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;

/**
 * The current state of a set of learners, in a form that adds over lanes and nodes. Unlike {@link
 * CounterTotals}, gauges cover only the learners that are present. Immutable.
 *
 * @param running learners that are training
 * @param quarantined learners whose model has diverged
 * @param updatesMin fewest updates of a learner; {@link Long#MAX_VALUE} without learners
 * @param updatesMax most updates of a learner
 * @param gossipRateSum sum of the gossip rates λ that the learners request, in pushes per second
 * @param achieved the part of those rates that remains under back-pressure
 */
public record LearnerGauges(
    int learners,
    int running,
    int quarantined,
    long updatesMin,
    long updatesMax,
    long updatesSum,
    double gossipRateSum,
    AchievedGossip achieved) {

  /** The empty set. */
  public static final LearnerGauges NONE =
      new LearnerGauges(0, 0, 0, Long.MAX_VALUE, 0, 0, 0, AchievedGossip.NONE);

  /**
   * Reads the gauges of one learner.
   *
   * @param updates the learner's updates, as its host counts them
   * @param isQuarantined known to the host, because a stopped learner no longer shows it
   */
  public static LearnerGauges of(Learner learner, long updates, boolean isQuarantined) {
    return new LearnerGauges(
        1,
        learner.state() == LearnerState.RUNNING ? 1 : 0,
        isQuarantined ? 1 : 0,
        updates,
        updates,
        updates,
        learner.gossipRate(),
        AchievedGossip.NONE.plus(learner));
  }

  /** Returns the gauges of the union of two disjoint sets of learners. */
  public LearnerGauges plus(LearnerGauges other) {
    return new LearnerGauges(
        learners + other.learners,
        running + other.running,
        quarantined + other.quarantined,
        Math.min(updatesMin, other.updatesMin),
        Math.max(updatesMax, other.updatesMax),
        updatesSum + other.updatesSum,
        gossipRateSum + other.gossipRateSum,
        achieved.plus(other.achieved));
  }
}
