package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import java.util.Set;

/**
 * The run that ended last, for a program that begins to follow it only then. Immutable.
 *
 * @param part of which run it was
 * @param word the last that was told of it
 */
record LastRun(String part, int learners, RunEvent word) {

  /**
   * What one hears who comes now.
   *
   * @param reachable nodes that are there; of others nothing can be read any more
   */
  RunEvent word(Set<ActorRef<ReporterMessage>> reachable) {
    return word instanceof RunEvent.Finished finished
        ? new RunEvent.Finished(finished.result().on(reachable))
        : word;
  }
}
