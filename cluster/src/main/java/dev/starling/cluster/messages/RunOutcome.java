package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Set;

/**
 * How a run ended. Every node stores a copy until the next run.
 *
 * @param client the program that has yet to confirm the final event; empty afterwards
 */
public record RunOutcome(
    RunPart part, int learners, RunEvent finalEvent, List<ActorRef<RunEvent>> client) {
  /** Returns the final event, restricted to the nodes from which results can still be read. */
  public RunEvent finalEventOn(Set<ActorRef<ReporterMessage>> reachable) {
    return finalEvent instanceof RunEvent.Finished finished
        ? new RunEvent.Finished(finished.result().on(reachable))
        : finalEvent;
  }
}
