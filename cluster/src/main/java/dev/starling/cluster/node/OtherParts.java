package dev.starling.cluster.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.client.ClientAddress;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.membership.NodeIdentity;
import dev.starling.cluster.membership.PortAnswer;
import dev.starling.cluster.membership.SplitHealer;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Queries other nodes for their members through a {@link ClusterClient}, because Akka delivers no
 * messages between members that have lost each other. The methods block for seconds. Thread-safe.
 *
 * @param coordinator the run coordinator of this part of the cluster
 */
record OtherParts(
    NodeSettings settings,
    ActorSystem<?> system,
    ActorRef<CoordinatorMessage> coordinator,
    Membership membership) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Times {@link #TIMEOUT}, longer than the failover of a coordinator whose node was lost. */
  private static final int MAX_TRIES = 5;

  /** Returns the addresses of all nodes that {@code node} counts as its cluster. */
  Set<String> membersAround(HostPort node) {
    try (ClusterClient client = connect(node)) {
      return addresses(client.status(), node, each -> true);
    }
  }

  /**
   * Returns the addresses of the reachable nodes in the part of {@code node}, and informs that node
   * of this part. Returns an empty set if the parts' sizes do not matter, because {@link
   * MergeRules} decide; this node is then terminated if its part yields.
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
      return Collections.unmodifiableSet(members);
    }
    ClusterStatus remoteStatus;
    try (ClusterClient client = connect(node)) {
      // A greeting would make another cluster look for this one.
      if (!belongs(node, client)) {
        return Set.of();
      }
      client.greet(HostPort.parse(NodeAddress.text(Cluster.get(system).selfMember().address()), 0));
      remoteStatus = client.status();
    }
    Set<String> part = addresses(remoteStatus, node, NodeStatus::isReachable);
    Optional<ClusterStatus> here = here();
    if (here.isEmpty()) {
      SplitHealer.giveWay(system, node, "this partition no longer has a coordinator");
      return Set.of();
    }
    MergeRules.Verdict verdict = MergeRules.byWork(here.get(), remoteStatus);
    if (verdict == MergeRules.Verdict.YIELD && Collections.disjoint(members, part)) {
      SplitHealer.giveWay(system, node, "another partition has a run, and this one has none");
    }
    return verdict == MergeRules.Verdict.BY_SIZE ? part : Set.of();
  }

  /** A node that was never a member is a seed, or has greeted this one, and so belongs. */
  private boolean belongs(HostPort node, ClusterClient client) {
    String address = node.toString();
    if (!membership.knows(address)) {
      return true;
    }
    NodeIdentity found = client.identity();
    Set<HostPort> known = new HashSet<>(membership.known());
    known.addAll(membership.addresses());
    known.addAll(settings.joins());
    if (MergeRules.belongs(node, membership.nameOf(address), found, known, SeedList.DNS)) {
      return true;
    }
    if (found.oldest().isPresent()) {
      system
          .log()
          .warn(
              "the address of node {} now belongs to node {} of another cluster, which stays separate; to add that node, restart it with --join",
              membership.whois(address),
              found.name());
      membership.forgetFormer(node);
    }
    return false;
  }

  /**
   * Probes the port first, so that a dead node does not cost a new actor system every few seconds.
   */
  private ClusterClient connect(HostPort node) {
    if (PortAnswer.of(node) != PortAnswer.ACCEPTS) {
      throw new NodeException("no node is listening at " + node);
    }
    return ClusterClient.connect(
        settings.cluster(), node, ClientAddress.ANY, settings.tls(), settings.overrides());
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
