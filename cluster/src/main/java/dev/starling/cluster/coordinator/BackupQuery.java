package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Asks all nodes for the run backup of the previous coordinator, and picks the newest. A new
 * coordinator does this first. Used by one thread.
 */
final class BackupQuery {
  /** Nodes that have not answered yet. */
  private final Set<ActorRef<ReporterMessage>> asked = new HashSet<>();

  private RunBackup newest;
  private boolean isLast;
  private boolean isOver;

  /**
   * Queries the reachable nodes, once.
   *
   * @return whether this call sent the query
   */
  boolean ask(Set<ActorRef<ReporterMessage>> nodes, ActorRef<CoordinatorMessage> coordinator) {
    if (isOver || !asked.isEmpty() || nodes.isEmpty()) {
      return false;
    }
    asked.addAll(nodes);
    nodes.forEach(node -> node.tell(new ReporterMessage.Recall(coordinator)));
    return true;
  }

  /** Records a node's answer, and returns whether it was the last one outstanding. */
  boolean hear(CoordinatorMessage.Recalled recalled) {
    isLast |= recalled.kept().isLast();
    recalled.kept().record().stream()
        .filter(record -> newest == null || record.sequence() > newest.sequence())
        .forEach(record -> newest = record);
    asked.remove(recalled.reporter());
    return asked.isEmpty();
  }

  /** Returns whether the query has concluded. */
  boolean isOver() {
    return isOver;
  }

  /** Returns whether the cluster is to shut down: after the run, or at once without one. */
  boolean isLast() {
    return isLast;
  }

  /** Stops waiting for answers. The first call returns the run to take over, if there is one. */
  Optional<RunBackup> conclude() {
    if (isOver) {
      return Optional.empty();
    }
    isOver = true;
    return Optional.ofNullable(newest);
  }
}
