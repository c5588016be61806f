package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.ClusterStatus.WaitingRun;
import dev.starling.cluster.messages.CoordinatorMessage.Replicated;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Copies the queued submissions to every node, so that they outlive their submitters and this
 * coordinator, and learns which results the nodes store. Used by the coordinator's thread.
 */
final class QueueReplicas {
  private final CoordinatorContext coordinator;
  private final RunQueue queue;
  private final Map<ActorRef<ReporterMessage>, Replicated> answers = new HashMap<>();

  /** For each node whose own queue has been merged, the ends of runs that it knows of. */
  private final Map<ActorRef<ReporterMessage>, Set<RunPart>> knownEnds = new HashMap<>();

  /** The new runs that a reachable node has yet to write to its disk. */
  private final Set<RunPart> unconfirmed = new HashSet<>();

  QueueReplicas(CoordinatorContext coordinator, RunQueue queue) {
    this.coordinator = coordinator;
    this.queue = queue;
  }

  void hear(Replicated answer) {
    answers.put(answer.reporter(), answer);
    if (hasMerged(answer.reporter())) {
      knownEnds.get(answer.reporter()).addAll(answer.ended());
    }
  }

  void noteMerged(ActorRef<ReporterMessage> node, List<RunPart> ended) {
    knownEnds.put(node, new HashSet<>(ended));
  }

  boolean hasMerged(ActorRef<ReporterMessage> node) {
    return knownEnds.containsKey(node);
  }

  void awaitCopies(RunPart part) {
    unconfirmed.add(part);
  }

  /** Returns whether the cluster has accepted a run, which no node's full disk then undoes. */
  boolean isConfirmed(RunPart part) {
    return !unconfirmed.contains(part);
  }

  /** Confirms the runs that all these nodes have stored. */
  void confirm(Set<ActorRef<ReporterMessage>> reachable) {
    unconfirmed.removeIf(part -> isOnAll(part, reachable));
  }

  private boolean isOnAll(RunPart part, Set<ActorRef<ReporterMessage>> nodes) {
    return nodes.stream().allMatch(node -> answerOf(node).received().contains(part));
  }

  /**
   * Sends each node the submissions and the ends of runs that it lacks, and asks what it has.
   *
   * @param nodes the size of the cluster
   */
  void replicate(Set<ActorRef<ReporterMessage>> reachable, int nodes) {
    knownEnds.keySet().retainAll(reachable);
    List<RunPart> ended = queue.ended();
    answers.keySet().retainAll(reachable);
    for (ActorRef<ReporterMessage> node : reachable) {
      for (QueuedRun run : queue.all()) {
        queue
            .submission(run.part())
            .filter(any -> !answerOf(node).received().contains(run.part()))
            .map(ReporterMessage.Replicate::new)
            .ifPresent(message -> coordinator.parts().tell(node, message));
      }
      Set<RunPart> known = knownEnds.get(node);
      node.tell(
          known == null
              ? new ReporterMessage.ListRuns(coordinator.self(), 0, List.of())
              : new ReporterMessage.ListRuns(
                  coordinator.self(),
                  nodes,
                  ended.stream().filter(part -> !known.contains(part)).toList()));
    }
  }

  /** Tells each waiting client its place, but only once a failover would keep that place. */
  void tellPlaces(Set<ActorRef<ReporterMessage>> reachable) {
    List<QueuedRun> active = queue.active();
    for (int place = 1; place < active.size(); place++) {
      RunPart part = active.get(place).part();
      ActorRef<RunEvent> client = active.get(place).client();
      client.tell(new RunEvent.Contact(coordinator.self()));
      if (isOnAll(part, reachable)) {
        client.tell(
            new RunEvent.Queued(
                place,
                active.get(0),
                reachable.stream().allMatch(node -> answerOf(node).ready().contains(part))));
      }
    }
  }

  /** Returns the results that the reachable nodes store, ordered by id. */
  List<WaitingRun> results() {
    return answers.values().stream()
        .flatMap(answer -> answer.results().stream())
        .distinct()
        .sorted(Comparator.comparing(WaitingRun::runId))
        .toList();
  }

  private Replicated answerOf(ActorRef<ReporterMessage> node) {
    return answers.getOrDefault(
        node, new Replicated(node, List.of(), List.of(), List.of(), List.of(), List.of()));
  }
}
