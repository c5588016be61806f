package dev.starling.cluster.churn;

import dev.starling.actor.ControlMessage;
import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.summary.ReturnedLearner;

/**
 * The recovery of a lost or migrated learner.
 *
 * @param lost its last known state before
 * @param node its new node
 * @param back the state with which it resumed
 * @param atSeconds run time at which the coordinator learned of the recovery
 */
public record LearnerReturn(LearnerLoss lost, String node, ResumedLearner back, double atSeconds)
    implements ControlMessage {

  ReturnedLearner summary() {
    return new ReturnedLearner(
        lost.learner(),
        lost.isHandedOver() ? "moved" : "lost",
        lost.node(),
        node,
        lost.atSeconds(),
        atSeconds - lost.atSeconds(),
        lost.incarnation(),
        lost.updates(),
        back.incarnation(),
        back.updates(),
        label(back.origin()),
        back.donor() == ResumedLearner.NOBODY ? null : (Integer) back.donor(),
        lost.accuracy(),
        lost.atSeconds() - lost.scoredSeconds(),
        back.accuracy());
  }

  private static String label(ModelOrigin origin) {
    return switch (origin) {
      case CHECKPOINT -> "checkpoint";
      case HANDED_OVER -> "handed-over";
      case PUSH -> "push";
      case FRESH -> "fresh";
    };
  }
}
