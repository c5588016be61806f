package dev.starling.cluster.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.PortAnswer;
import dev.starling.cluster.membership.SplitHealer;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Asks other nodes who is with them, as programs outside of the cluster do: between members that
 * have lost each other no word of Akka's gets through. Its methods block for seconds; any thread
 * may use it.
 */
final class OtherParts {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * With the patience for each, more than it takes to replace a coordinator whose node was lost.
   */
  private static final int MAX_TRIES = 5;

  private final NodeSettings settings;
  private final ActorSystem<?> system;
  private final ActorRef<CoordinatorMessage> coordinator;

  /**
   * @param coordinator of runs, in this part
   */
  OtherParts(
      NodeSettings settings, ActorSystem<?> system, ActorRef<CoordinatorMessage> coordinator) {
    this.settings = settings;
    this.system = system;
    this.coordinator = coordinator;
  }

  /** Addresses of all nodes that the one named takes for its cluster. */
  Set<String> membersAround(HostPort node) {
    try (ClusterClient client = connect(node)) {
      return addresses(client.status(), node, each -> true);
    }
  }

  /**
   * Addresses of the nodes in the part around {@code node}, which hears of this part. Nobody, as
   * long as the run that is under way here would be lost to a part without one.
   *
   * <p>A node that heals from a split may still ask for the coordinator of runs as if it were its
   * successor, and Akka then ends the one here for good. A part to which that has happened gives
   * way to one that has a coordinator, however large it is.
   */
  Set<String> partAround(HostPort node) {
    Set<String> members = new HashSet<>();
    Cluster.get(system)
        .state()
        .getMembers()
        .forEach(each -> members.add(NodeAddress.text(each.address())));
    if (members.stream().anyMatch(each -> SeedList.DNS.isSameNode(node, HostPort.parse(each, 0)))) {
      // The seed list has another spelling of a member of this part.
      return members;
    }
    ClusterStatus there;
    try (ClusterClient client = connect(node)) {
      client.greet(HostPort.parse(NodeAddress.text(Cluster.get(system).selfMember().address()), 0));
      there = client.status();
    }
    Set<String> part = addresses(there, node, NodeStatus::isReachable);
    Optional<ClusterStatus> here = here();
    if (here.isEmpty()) {
      SplitHealer.giveWayWithoutCoordinator(system, node);
      return Set.of();
    }
    return there.runId().isEmpty() && !here.get().runId().isEmpty() ? Set.of() : part;
  }

  /** A client costs a system of actors: one that has gone for good must not, every few seconds. */
  private ClusterClient connect(HostPort node) {
    if (PortAnswer.of(node) != PortAnswer.ACCEPTS) {
      throw new NodeException("no node listens at " + node, null);
    }
    return ClusterClient.connect(settings.cluster(), node, settings.tls(), settings.overrides());
  }

  private static Set<String> addresses(
      ClusterStatus status, HostPort node, Predicate<NodeStatus> which) {
    if (!status.isOfCoordinator()) {
      throw ClusterClient.noCoordinator(node.toString());
    }
    return status.nodes().stream()
        .filter(which)
        .map(NodeStatus::address)
        .collect(Collectors.toSet());
  }

  /** What the coordinator of this part says; empty when there is none any more. */
  private Optional<ClusterStatus> here() {
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      try {
        return Optional.of(
            AskPattern.<CoordinatorMessage, ClusterStatus>ask(
                    coordinator, CoordinatorMessage.GetStatus::new, TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .join());
      } catch (CompletionException silent) {
        // It may be on its way to another node.
      }
    }
    return Optional.empty();
  }
}
