package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunPart;
import dev.starling.run.RunDescription;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The first step of a new coordinator: wins a term from every node, and collects their stored syncs
 * and their states. A node that has accepted the term ignores late messages of earlier
 * coordinators, as in the first phase of Paxos. Used by one thread.
 */
final class BackupQuery {
  /**
   * Bounds the wait for a node whose removal this node did not observe. The receptionist gossips
   * every 2 s, so a live node has 15 rounds to appear in the listing.
   */
  private static final Duration LISTING_TIMEOUT = Duration.ofSeconds(30);

  private final CoordinatorContext coordinator;
  private final Map<ActorRef<ReporterMessage>, CoordinatorMessage.Recalled> answers =
      new LinkedHashMap<>();
  private final Map<ActorRef<ReporterMessage>, Long> answeredNs = new HashMap<>();
  private final long startedNs;
  private long term = 1;

  BackupQuery(CoordinatorContext coordinator) {
    this.coordinator = coordinator;
    startedNs = coordinator.clock().nanoTime();
  }

  /** Asks the nodes that have not answered. */
  void ask(Set<ActorRef<ReporterMessage>> nodes) {
    nodes.stream()
        .filter(node -> !answers.containsKey(node))
        .forEach(node -> node.tell(new ReporterMessage.Recall(term, coordinator.self())));
  }

  /** Records an answer. After a refusal, asks all {@code nodes} again with a higher term. */
  void hear(CoordinatorMessage.Recalled recalled, Set<ActorRef<ReporterMessage>> nodes) {
    if (recalled.isAccepted() && recalled.askedTerm() == term) {
      answers.put(recalled.state().reporter(), recalled);
      answeredNs.put(recalled.state().reporter(), coordinator.clock().nanoTime());
    } else if (recalled.askedTerm() == term) {
      term = recalled.term() + 1;
      answers.clear();
      ask(nodes);
    }
  }

  boolean isAnsweredBy(Set<ActorRef<ReporterMessage>> nodes) {
    return !nodes.isEmpty() && answers.keySet().containsAll(nodes);
  }

  /**
   * Returns whether to wait for a node of the backup that is neither listed nor known to have gone.
   * The receptionist's listing spreads by gossip, so it can lack a node that has just joined the
   * run. Like a listed node, an unlisted one is also awaited while it is unreachable.
   */
  boolean awaitsUnlistedNode(Set<ActorRef<ReporterMessage>> listed) {
    if (coordinator.clock().nanoTime() - startedNs >= LISTING_TIMEOUT.toNanos()) {
      return false;
    }
    List<String> addresses =
        listed.stream().map(coordinator.addresses()::of).map(NodeAddress::text).toList();
    return newest().stream()
        .flatMap(sync -> sync.backup().stream())
        .flatMap(backup -> backup.nodes().stream())
        .filter(address -> !addresses.contains(address))
        .map(coordinator.membership()::absenceOf)
        .anyMatch(absence -> absence.removedNs() == Membership.NEVER && !absence.isGraceful());
  }

  long term() {
    return term;
  }

  /** Returns empty if the submission has reached none of the remaining nodes. */
  Optional<CoordinatorMessage.Submit> submissionOf(RunPart part) {
    return answers.values().stream()
        .flatMap(answer -> answer.submissions().stream())
        .filter(submission -> RunPart.of(submission.run()).equals(part))
        .findFirst();
  }

  List<CoordinatorMessage.Recalled> answers() {
    return List.copyOf(answers.values());
  }

  Optional<ReporterMessage.Sync> newest() {
    return answers.values().stream()
        .flatMap(answer -> answer.kept().stream())
        .max(ReporterMessage.Sync.BY_AGE);
  }

  /**
   * Returns the states of those of {@code nodes} that take part in a run, with their run times as
   * of now.
   */
  List<NodeState> statesIn(RunDescription run, Set<ActorRef<ReporterMessage>> nodes) {
    return answers.values().stream()
        .filter(answer -> answer.kept().stream().anyMatch(sync -> sync.run().contains(run)))
        .map(CoordinatorMessage.Recalled::state)
        .filter(state -> nodes.contains(state.reporter()))
        .map(this::asOfNow)
        .toList();
  }

  private NodeState asOfNow(NodeState state) {
    long waitedNs = coordinator.clock().nanoTime() - answeredNs.get(state.reporter());
    return state.laterBy(waitedNs);
  }
}
