package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import dev.starling.cluster.CapacityRole;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.churn.MembershipLog;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatusBuilder;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.measure.NodeReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Builds the {@link ClusterStatus} that answers a status request. */
public final class StatusAnswer {
  private static final Comparator<ClusterStatus.NodeStatus> BY_NAME =
      Comparator.comparing(ClusterStatus.NodeStatus::name)
          .thenComparing(ClusterStatus.NodeStatus::address);

  private StatusAnswer() {}

  /** Returns the view of a node that cannot reach the coordinator. */
  public static ClusterStatus ofNode(
      String node, ClusterEvent.CurrentClusterState state, Membership membership) {
    List<ClusterStatus.NodeStatus> nodes = new ArrayList<>();
    for (Member member : state.getMembers()) {
      nodes.add(
          new ClusterStatus.NodeStatus(
              NodeName.of(member),
              NodeAddress.text(member.address()),
              !state.getUnreachable().contains(member),
              member.status().toString(),
              0,
              List.of(),
              CapacityRole.read(member)));
    }
    nodes.sort(BY_NAME);
    return ClusterStatus.of(nodes, lost(membership, nodes)).seenBy(node).build();
  }

  /**
   * Returns the coordinator's view.
   *
   * @param run null if no run is in progress
   * @param membershipLog the membership events of that run, or else of the last one
   * @param nowNs a reading of the coordinator's clock
   */
  static ClusterStatus ofCoordinator(
      RunState run,
      Set<ActorRef<ReporterMessage>> reachable,
      NodeAddress addresses,
      Membership membership,
      MembershipLog membershipLog,
      List<ClusterStatus.WaitingRun> waiting,
      List<QueuedRun> queue,
      long nowNs) {
    List<ClusterStatus.NodeStatus> nodes = new ArrayList<>();
    for (ActorRef<ReporterMessage> reporter : reachable) {
      String address = NodeAddress.text(addresses.of(reporter));
      // A node is listed once its name is known, so that no address stands in for the name.
      if (membership.knows(address) && (run == null || run.node(reporter).isEmpty())) {
        nodes.add(
            new ClusterStatus.NodeStatus(
                membership.nameOf(address),
                address,
                true,
                "",
                0,
                List.of(),
                membership.capacityOf(address)));
      }
    }
    for (RunNode node : run == null ? List.<RunNode>of() : run.nodes()) {
      double interval = run.description().measuring().evaluationSeconds();
      nodes.add(
          new ClusterStatus.NodeStatus(
              node.name(),
              NodeAddress.text(node.address()),
              reachable.contains(node.reporter()),
              node.state().name(),
              run.isRunning() ? node.silentSeconds(nowNs, interval) : 0,
              run.statistics()
                  .latest(node.name())
                  .map(NodeReport::withoutStaleness)
                  .map(List::of)
                  .orElse(List.of()),
              membership.capacityOf(NodeAddress.text(node.address())),
              node.slowCall(nowNs)));
    }
    nodes.sort(BY_NAME);
    ClusterStatusBuilder status =
        ClusterStatus.of(nodes, lost(membership, nodes))
            .departures(membershipLog.departures().list())
            .outages(membershipLog.outages().list())
            .waiting(waiting)
            .queue(queue);
    if (run != null) {
      status
          .runId(run.id())
          .phase(run.phase().name())
          .learners(run.size())
          .stalenessTarget(run.description().gossip().stalenessTarget())
          .progress(run.statistics().latestProgress().stream().toList())
          .clients(run.clients());
    }
    return status.build();
  }

  /** Returns the lost nodes, except those that have rejoined under the same name or address. */
  private static List<ClusterStatus.NodeStatus> lost(
      Membership membership, List<ClusterStatus.NodeStatus> nodes) {
    return membership.lost().stream()
        .map(address ->
            new ClusterStatus.NodeStatus(
                membership.nameOf(address), address, false, "", 0, List.of()))
        .filter(gone ->
            nodes.stream()
                .noneMatch(node ->
                    node.address().equals(gone.address()) || node.name().equals(gone.name())))
        .sorted(BY_NAME)
        .toList();
  }
}
