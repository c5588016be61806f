package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import java.util.Set;

/**
 * The most recently finished run, kept for clients that attach after its end.
 *
 * @param part the run's id and part number
 * @param finalEvent its final event
 */
record LastRun(String part, int learners, RunEvent finalEvent) {

  /** Returns the final event, restricted to the nodes from which results can still be read. */
  RunEvent finalEvent(Set<ActorRef<ReporterMessage>> reachable) {
    return finalEvent instanceof RunEvent.Finished finished
        ? new RunEvent.Finished(finished.result().on(reachable))
        : finalEvent;
  }
}
