package dev.starling.cluster.group;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.GroupMessage.Heartbeat;
import dev.starling.cluster.messages.GroupMessage.Statistics;
import dev.starling.group.Peer;
import dev.starling.group.Phase;
import dev.starling.group.Roster;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.measure.RunProgressBuilder;
import dev.starling.measure.Spread;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes a group as a cluster with one learner per node, from the members' heartbeats, for
 * {@code starling status}, the live page and the metrics. An update is an optimizer step, and the
 * loss is the one that the trainers report. Used by one thread.
 */
final class GroupStatus {
  /** Rates are taken over this many ticks: five seconds. */
  private static final int RATE_TICKS = 20;

  private static final int MAX_LOST = 64;

  private final String group;
  private final Deque<CounterSnapshot> history = new ArrayDeque<>();
  private final Map<String, NodeStatus> lost = new LinkedHashMap<>();

  /** The counts of all members, including those that have left, so that no total ever falls. */
  private final CounterTotals totals = CounterTotals.none();

  /** By the route's stream id, which is new for each node: the counts already in the totals. */
  private final Map<Integer, CounterTotals> counted = new LinkedHashMap<>();

  private List<NodeStatus> nodes = List.of();

  GroupStatus(String group) {
    this.group = group;
  }

  /** Returns the status; call once per tick. */
  ClusterStatus update(Heartbeat own, List<Peer> peers) {
    List<Peer> all = new ArrayList<>(peers);
    all.add(new Peer(own, 0));
    all.sort(Comparator.comparingInt(Peer::slot));
    nodes.forEach(node -> lost.put(node.address(), asLost(node)));
    nodes = all.stream().map(this::node).toList();
    nodes.forEach(node -> lost.remove(node.address()));
    while (lost.size() > MAX_LOST) {
      lost.remove(lost.keySet().iterator().next());
    }
    count(all);
    List<Peer> members = all.stream().filter(Peer::hasModel).toList();
    boolean isFinishing = members.stream().allMatch(m -> m.state().phase() == Phase.FINISHING);
    Phase phase =
        members.isEmpty() ? Phase.JOINING : isFinishing ? Phase.FINISHING : Phase.TRAINING;
    return ClusterStatus.of(nodes, List.copyOf(lost.values()))
        .runId(group)
        .phase(phase.name())
        .learners(members.size())
        .progress(
            members.isEmpty() ? List.of() : List.of(progress(own.statistics().seconds(), members)))
        .isGroup(true)
        .build();
  }

  private void count(List<Peer> all) {
    for (Peer peer : all) {
      int node = Heartbeat.of(peer).identity().route().streamBase();
      CounterTotals now = Heartbeat.of(peer).statistics().totals();
      CounterTotals before = counted.remove(node);
      totals.addAll(before == null ? now : now.since(before));
      counted.put(node, now);
    }
    // A lost node is remembered, because it may return with its counts.
    while (counted.size() > all.size() + MAX_LOST) {
      counted.remove(counted.keySet().iterator().next());
    }
  }

  private RunProgress progress(double seconds, List<Peer> members) {
    CounterSnapshot now = CounterSnapshot.ofLanes(seconds, totals.copy(), false);
    history.addLast(now);
    CounterSnapshot before = history.size() > RATE_TICKS ? history.remove() : history.element();
    LearnerGauges gauges =
        members.stream().map(GroupStatus::gauges).reduce(LearnerGauges.NONE, LearnerGauges::plus);
    List<Statistics> statistics = members.stream().map(m -> Heartbeat.of(m).statistics()).toList();
    Spread loss =
        Spread.of(
            statistics.stream().mapToDouble(Statistics::loss).filter(Double::isFinite).toArray());
    double staleness = statistics.stream().mapToDouble(Statistics::staleness).average().orElse(0);
    RunProgressBuilder progress =
        RunProgress.builder(now, gauges)
            .nodes(members.size())
            .updatesMin(gauges.updatesMin())
            .updateRate(now.updateRateSince(before))
            .gossipRate(now.gossipRateSince(before))
            .stalenessRecent(staleness);
    if (loss != null) {
      progress.lossMin(loss.min()).lossMedian(loss.median()).lossMax(loss.max());
    }
    return progress.build();
  }

  private NodeStatus node(Peer peer) {
    String address = peer.identity().address();
    Statistics statistics = Heartbeat.of(peer).statistics();
    CounterSnapshot counts =
        CounterSnapshot.ofLanes(statistics.seconds(), statistics.totals(), false);
    NodeReport report =
        NodeReport.builder(group, address, counts, gauges(peer))
            .links(Heartbeat.of(peer).links())
            .laneBusy(new double[] {Double.NaN})
            .build();
    String state =
        peer.state().isDiverged()
            ? "DIVERGED"
            : statistics.isPaused() ? "PAUSED" : peer.state().phase().name();
    double silentSeconds = peer.isOverdue() ? peer.silentTicks() * Roster.TICK.toMillis() / 1e3 : 0;
    return new NodeStatus(address, address, true, state, silentSeconds, List.of(report));
  }

  private static NodeStatus asLost(NodeStatus node) {
    return new NodeStatus(node.name(), node.address(), false, "", 0, List.of());
  }

  private static LearnerGauges gauges(Peer peer) {
    if (!peer.hasModel()) {
      return LearnerGauges.NONE;
    }
    int diverged = peer.state().isDiverged() ? 1 : 0;
    long steps = peer.progress();
    return new LearnerGauges(
        1, 1 - diverged, diverged, steps, steps, steps, 0, AchievedGossip.NONE);
  }
}
