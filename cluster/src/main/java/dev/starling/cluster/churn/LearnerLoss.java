package dev.starling.cluster.churn;

import dev.starling.actor.ControlMessage;

/**
 * The last known state of a learner that was lost with its node, or left it to migrate. Times are
 * seconds of the coordinator's run time.
 *
 * @param node the previous node
 * @param isHandedOver whether the learner left gracefully
 * @param incarnation the incarnation assigned to it there
 * @param updates updates in its last report
 * @param accuracy accuracy at its last evaluation; NaN if there was none
 * @param scoredSeconds time of that evaluation
 * @param atSeconds time of the loss; NaN if this coordinator did not observe it
 */
public record LearnerLoss(
    int learner,
    String node,
    boolean isHandedOver,
    int incarnation,
    long updates,
    double accuracy,
    double scoredSeconds,
    double atSeconds)
    implements ControlMessage {}
