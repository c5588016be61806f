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
 * Queries other nodes for their members through a {@link ClusterClient}, because Akka delivers no
 * messages between members that have lost each other. The methods block for seconds. Thread-safe.
 */
final class OtherParts {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Times {@link #TIMEOUT}, longer than the failover of a coordinator whose node was lost. */
  private static final int MAX_TRIES = 5;

  private final NodeSettings settings;
  private final ActorSystem<?> system;
  private final ActorRef<CoordinatorMessage> coordinator;

  /**
   * @param coordinator the run coordinator of this part of the cluster
   */
  OtherParts(
      NodeSettings settings, ActorSystem<?> system, ActorRef<CoordinatorMessage> coordinator) {
    this.settings = settings;
    this.system = system;
    this.coordinator = coordinator;
  }

  /** Returns the addresses of all nodes that {@code node} counts as its cluster. */
  Set<String> membersAround(HostPort node) {
    try (ClusterClient client = connect(node)) {
      return addresses(client.status(), node, each -> true);
    }
  }

  /**
   * Returns the addresses of the reachable nodes in the part of {@code node}, and informs that node
   * of this part. Returns an empty set while this part has a run in progress and the other has
   * none, so that yielding does not lose the run.
   *
   * <p>A node that recovers from a partition may still request a singleton hand-over as if it were
   * the successor, and Akka then stops the coordinator here permanently. A part in that state
   * yields to a part with a coordinator, whatever their sizes.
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
    ClusterStatus remoteStatus;
    try (ClusterClient client = connect(node)) {
      client.greet(HostPort.parse(NodeAddress.text(Cluster.get(system).selfMember().address()), 0));
      remoteStatus = client.status();
    }
    Set<String> part = addresses(remoteStatus, node, NodeStatus::isReachable);
    Optional<ClusterStatus> here = here();
    if (here.isEmpty()) {
      SplitHealer.giveWayWithoutCoordinator(system, node);
      return Set.of();
    }
    return remoteStatus.runId().isEmpty() && !here.get().runId().isEmpty() ? Set.of() : part;
  }

  /**
   * Probes the port first, so that a dead node does not cost a new actor system every few seconds.
   */
  private ClusterClient connect(HostPort node) {
    if (PortAnswer.of(node) != PortAnswer.ACCEPTS) {
      throw new NodeException("no node is listening at " + node, null);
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

  /** Returns the status from this part's coordinator; empty if no coordinator is left. */
  private Optional<ClusterStatus> here() {
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      try {
        return Optional.of(
            AskPattern.<CoordinatorMessage, ClusterStatus>ask(
                    coordinator, CoordinatorMessage.GetStatus::new, TIMEOUT, system.scheduler())
                .toCompletableFuture()
                .join());
      } catch (CompletionException silent) {
        // The coordinator may be moving to another node.
      }
    }
    return Optional.empty();
  }
}
