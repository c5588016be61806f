package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunOutcome;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Makes the end of a run final. The nodes store the outcome first, so that no successor continues a
 * run whose client has heard of its end. The client then gets the final event until it confirms. A
 * leaving node exits soon after it has stored the outcome, so it gets the outcome only once a
 * staying member has it. Used by the coordinator's thread.
 */
final class RunConclusion {
  /** A client that stays silent for so many ticks has exited, and may attach again. */
  private static final int MAX_DELIVERIES = 20;

  private final CoordinatorContext coordinator;
  private final SyncSender syncs;
  private final Supplier<Set<ActorRef<ReporterMessage>>> members;
  private final Set<ActorRef<ReporterMessage>> leaving = new HashSet<>();
  private final Set<ActorRef<ReporterMessage>> storing = new HashSet<>();
  private final Set<ActorRef<ReporterMessage>> informed = new HashSet<>();
  private RunOutcome outcome;
  private long firstRound;
  private int deliveries;

  RunConclusion(
      CoordinatorContext coordinator,
      SyncSender syncs,
      Supplier<Set<ActorRef<ReporterMessage>>> members,
      RunOutcome outcome) {
    this.coordinator = coordinator;
    this.syncs = syncs;
    this.members = members;
    this.outcome = outcome;
    firstRound = syncs.nextRound();
  }

  RunOutcome outcome() {
    return outcome;
  }

  /** Returns whether the client has been sent the final event. */
  boolean isAnnounced() {
    return deliveries > 0 || outcome.client().isEmpty();
  }

  /**
   * Returns whether the next run may start. A member that has models but missed the outcome would
   * not store them.
   */
  boolean isSettled() {
    return isAnnounced()
        && (!(outcome.finalEvent() instanceof RunEvent.Finished end)
            || informed.containsAll(end.result().on(members.get()).nodes()));
  }

  /** Returns whether a node has the outcome with a model, if the run has any. */
  boolean isKept() {
    return informed.stream()
        .anyMatch(node ->
            !(outcome.finalEvent() instanceof RunEvent.Finished end)
                || end.result().hasModelsOn(end.result().nodes().indexOf(node)));
  }

  void noteLeaving(RunNode node) {
    leaving.add(node.reporter());
  }

  /** Returns whether members will stay, and none of them has stored the outcome yet. */
  private boolean awaitsStayingMember() {
    var staying = members.get().stream().filter(node -> !leaving.contains(node)).toList();
    return !syncs.isLast() && !staying.isEmpty() && staying.stream().noneMatch(informed::contains);
  }

  /** Sends whatever is unconfirmed. */
  void repeat(Set<ActorRef<ReporterMessage>> reachable) {
    sendSyncs(reachable);
    deliverIfStored(reachable);
  }

  void sendSyncs(Set<ActorRef<ReporterMessage>> reachable) {
    syncs.nextRound();
    reachable.stream()
        .filter(node -> !storing.contains(node))
        .filter(node -> !leaving.contains(node) || !awaitsStayingMember())
        .forEach(node -> syncs.send(node, outcome));
  }

  void hear(NodeState state, Set<ActorRef<ReporterMessage>> reachable) {
    if (state.isLeaving()) {
      leaving.add(state.reporter());
    }
    if (syncs.hasApplied(state, firstRound) && storing.add(state.reporter())) {
      informed.add(state.reporter());
      if (deliveries == 0) {
        deliverIfStored(reachable);
      }
    }
  }

  /** Sends the final event unless the client has confirmed it, also during the next run. */
  void deliverIfStored(Set<ActorRef<ReporterMessage>> reachable) {
    if (outcome.client().isEmpty()
        || (deliveries == 0 && (!storing.containsAll(reachable) || awaitsStayingMember()))) {
      return;
    }
    ActorRef<RunEvent> client = outcome.client().get(0);
    client.tell(new RunEvent.Contact(coordinator.self()));
    coordinator.parts().tell(client, outcome.finalEvent(), outcome.learners());
    if (++deliveries == MAX_DELIVERIES) {
      onReceipt(client);
    }
  }

  void onReceipt(ActorRef<RunEvent> client) {
    if (outcome.client().contains(client)) {
      outcome = new RunOutcome(outcome.part(), outcome.learners(), outcome.finalEvent(), List.of());
      storeAgain();
    }
  }

  /** Makes {@link #repeat} send every node a new sync. */
  void storeAgain() {
    storing.clear();
    firstRound = syncs.nextRound();
  }
}
