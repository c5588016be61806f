package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Asks all nodes for the backup of a run that the coordinator before this one left there, and picks
 * the newest. A new coordinator does this before anything else. Used by one thread.
 */
final class BackupQuery {
  /** Nodes that have not said yet what they have kept. */
  private final Set<ActorRef<ReporterMessage>> asked = new HashSet<>();

  private RunBackup newest;
  private boolean isLast;
  private boolean isOver;

  /**
   * These nodes can be reached.
   *
   * @return whether they were asked, which is done once
   */
  boolean ask(Set<ActorRef<ReporterMessage>> nodes, ActorRef<CoordinatorMessage> coordinator) {
    if (isOver || !asked.isEmpty() || nodes.isEmpty()) {
      return false;
    }
    asked.addAll(nodes);
    nodes.forEach(node -> node.tell(new ReporterMessage.Recall(coordinator)));
    return true;
  }

  /**
   * A node has answered.
   *
   * @return whether it was the last
   */
  boolean hear(CoordinatorMessage.Recalled recalled) {
    isLast |= recalled.kept().isLast();
    recalled.kept().record().stream()
        .filter(record -> newest == null || record.sequence() > newest.sequence())
        .forEach(record -> newest = record);
    asked.remove(recalled.reporter());
    return asked.isEmpty();
  }

  /** Whether it is known if there was a coordinator before. */
  boolean isOver() {
    return isOver;
  }

  /** Whether all nodes are to end, after a run or at once where there is none. */
  boolean isLast() {
    return isLast;
  }

  /** Waits for no more answers; returns the run to go on with, the first time. */
  Optional<RunBackup> conclude() {
    if (isOver) {
      return Optional.empty();
    }
    isOver = true;
    return Optional.ofNullable(newest);
  }
}
