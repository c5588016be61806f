package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.starling.actor.LearnerEvent;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.placement.LearnerPlacement;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * What the coordinator of runs works with, beside the run itself.
 *
 * @param self the coordinator
 * @param learners the ways to the learners
 * @param fromLearners where learners answer
 * @param parts sends what grows with the learners
 * @param membership who came and went, as this node has it
 */
record CoordinatorContext(
    ActorRef<CoordinatorMessage> self,
    TimerScheduler<CoordinatorMessage> timers,
    LearnerPlacement learners,
    ActorRef<LearnerEvent> fromLearners,
    MessageParts parts,
    NodeAddress addresses,
    Membership membership,
    NanoClock clock,
    Logger log) {

  /** A node of a run as logs have it. */
  String whois(RunNode node) {
    return membership.whois(NodeAddress.text(node.address()));
  }

  /** Logs that a node of a run has gone, with so many learners. */
  void logFarewell(String runId, RunNode node, Membership.Absence absence, int learners) {
    log.atLevel(absence.cause().equals("lost") ? Level.WARN : Level.INFO)
        .log(
            "run {}: node {} {}, {} learners lived there",
            runId,
            whois(node),
            absence.cause(),
            learners);
  }
}
