package dev.starling.cluster.churn;

import dev.starling.actor.ControlMessage;
import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.summary.ReturnedLearner;

/**
 * How a learner that was lost or has moved came to live again.
 *
 * @param lost what was known of it before
 * @param node where it lives now
 * @param back as what it goes on
 * @param atSeconds run time when its coordinator heard that it does
 */
public record LearnerReturn(LearnerLoss lost, String node, ResumedLearner back, double atSeconds)
    implements ControlMessage {

  /** Returns this return as an entry of the summary. */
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
        word(back.origin()),
        back.giver() == ResumedLearner.NOBODY ? null : (Integer) back.giver(),
        lost.accuracy(),
        lost.atSeconds() - lost.scoredSeconds(),
        back.accuracy());
  }

  private static String word(ModelOrigin origin) {
    return switch (origin) {
      case CHECKPOINT -> "checkpoint";
      case HANDED_OVER -> "handed-over";
      case PUSH -> "push";
      case FRESH -> "fresh";
    };
  }
}
