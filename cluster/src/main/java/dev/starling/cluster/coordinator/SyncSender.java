package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunOutcome;
import dev.starling.run.RunDescription;
import java.util.List;

/** Numbers and sends the syncs of one coordinator's term. Used by the coordinator's thread. */
final class SyncSender {
  private final CoordinatorContext coordinator;
  private final long term;
  private final RunQueue queue;
  private long sequence;
  private boolean isLast;

  SyncSender(CoordinatorContext coordinator, long term, RunQueue queue) {
    this.queue = queue;
    this.coordinator = coordinator;
    this.term = term;
  }

  /** Starts a round of syncs, and returns its sequence number. */
  long nextRound() {
    return ++sequence;
  }

  long term() {
    return term;
  }

  boolean hasApplied(NodeState state, long round) {
    return state.term() == term && state.applied() >= round;
  }

  /** Requests a cluster shutdown once no run is in progress, also from a successor. */
  void shutDownAfterRun() {
    isLast = true;
  }

  boolean isLast() {
    return isLast;
  }

  void send(
      ActorRef<ReporterMessage> node, List<RunDescription> run, RunBackup backup, NodePlan plan) {
    send(node, run, List.of(backup), List.of(plan), List.of());
  }

  /** Sends only the queue. */
  void send(ActorRef<ReporterMessage> node) {
    send(node, List.of(), List.of(), List.of(), List.of());
  }

  void send(ActorRef<ReporterMessage> node, RunOutcome outcome) {
    send(node, List.of(), List.of(), List.of(), List.of(outcome));
  }

  private void send(
      ActorRef<ReporterMessage> node,
      List<RunDescription> run,
      List<RunBackup> backup,
      List<NodePlan> plan,
      List<RunOutcome> outcome) {
    var sync =
        new ReporterMessage.Sync(
            term, sequence, coordinator.self(), run, backup, plan, outcome, queue.all(), isLast);
    coordinator.parts().tell(node, sync, sync.learners());
  }
}
