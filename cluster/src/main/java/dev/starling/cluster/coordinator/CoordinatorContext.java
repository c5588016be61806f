package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.Timers;
import dev.starling.summary.NumberFormats;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * The ports through which a coordinator reaches time and the network.
 *
 * @param parts sends messages whose size grows with the number of learners
 * @param membership cluster membership as this node observes it
 */
record CoordinatorContext(
    ActorRef<CoordinatorMessage> self,
    Timers timers,
    MessageParts parts,
    NodeAddress addresses,
    Membership membership,
    NanoClock clock,
    Logger log) {
  /** Describes a node for the log. */
  String whois(RunNode node) {
    return membership.whois(NodeAddress.text(node.address()));
  }

  void logDeparture(String runId, RunNode node, Membership.Absence absence, int learners) {
    log.atLevel(absence.cause().equals("lost") ? Level.WARN : Level.INFO)
        .log(
            "run {}: node {} {}{}",
            runId,
            whois(node),
            absence.cause(),
            learners == 0 ? "" : ", " + NumberFormats.learners(learners) + " affected");
  }
}
