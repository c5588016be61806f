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

  QueueReplicas(CoordinatorContext coordinator, RunQueue queue) {
    this.coordinator = coordinator;
    this.queue = queue;
  }

  void hear(Replicated answer) {
    answers.put(answer.reporter(), answer);
  }

  /** Sends each node the submissions that it lacks, if any, and asks what it has. */
  void replicate(Set<ActorRef<ReporterMessage>> reachable) {
    answers.keySet().retainAll(reachable);
    for (ActorRef<ReporterMessage> node : reachable) {
      for (QueuedRun run : queue.all()) {
        queue
            .submission(run.part())
            .filter(any -> !answerOf(node).received().contains(run.part()))
            .map(ReporterMessage.Replicate::new)
            .ifPresent(message -> coordinator.parts().tell(node, message));
      }
      node.tell(new ReporterMessage.ListRuns(coordinator.self()));
    }
  }

  /** Tells each waiting client its place, but only once a failover would keep that place. */
  void tellPlaces(Set<ActorRef<ReporterMessage>> reachable) {
    List<QueuedRun> active = queue.active();
    for (int place = 1; place < active.size(); place++) {
      RunPart part = active.get(place).part();
      ActorRef<RunEvent> client = active.get(place).client();
      client.tell(new RunEvent.Contact(coordinator.self()));
      if (reachable.stream().allMatch(node -> answerOf(node).received().contains(part))) {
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
    return answers.getOrDefault(node, new Replicated(node, List.of(), List.of(), List.of()));
  }
}
