package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.measure.NodeOutages;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.run.NodeCapacity;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.TransportSummary;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * The status of a cluster and of its run.
 *
 * @param nodes nodes that are reachable or take part in the run
 * @param lost nodes that were downed within the last hour and have not rejoined; disjoint from
 *     {@code nodes}
 * @param runId empty if no run is in progress
 * @param progress the latest progress; empty before the first
 * @param departures departures of nodes during the run
 * @param outages media driver outages during the run
 * @param seenBy empty if the coordinator answered; otherwise the name of the node that answered
 *     with its own view of the membership, and without a run
 * @param clients each learner's client; empty if the run's data have none, or thousands
 * @param isGroup whether the nodes are the members of a group, whose name is {@code runId}
 * @param waiting the finished runs whose results nobody has fetched, ordered by id
 * @param queue the run in progress, and then those that wait for their turn
 */
@RecordBuilder
public record ClusterStatus(
    List<NodeStatus> nodes,
    List<NodeStatus> lost,
    String runId,
    String phase,
    int learners,
    double stalenessTarget,
    List<RunProgress> progress,
    List<NodeDeparture> departures,
    List<NodeOutages> outages,
    String seenBy,
    List<String> clients,
    boolean isGroup,
    List<WaitingRun> waiting,
    List<QueuedRun> queue)
    implements ControlMessage {
  public ClusterStatus {
    nodes = List.copyOf(nodes);
    lost = List.copyOf(lost);
    progress = List.copyOf(progress);
    departures = List.copyOf(departures);
    outages = List.copyOf(outages);
    clients = List.copyOf(clients);
    waiting = List.copyOf(waiting);
    queue = List.copyOf(queue);
  }

  /** Starts the coordinator's status of nodes that have no run and no history. */
  public static ClusterStatusBuilder of(List<NodeStatus> nodes, List<NodeStatus> lost) {
    return ClusterStatusBuilder.builder()
        .nodes(nodes)
        .lost(lost)
        .runId("")
        .phase("")
        .stalenessTarget(Double.NaN)
        .progress(List.of())
        .departures(List.of())
        .outages(List.of())
        .seenBy("")
        .clients(List.of())
        .waiting(List.of())
        .queue(List.of());
  }

  /**
   * A finished run whose results are on the nodes.
   *
   * @param seconds its run time
   * @param exit the value of {@code run.exit} in its summary, or {@code error} if it has none
   */
  public record WaitingRun(String runId, String owner, double seconds, String exit) {}

  /** Returns the runs that wait. The first of the queue does so too while it awaits the nodes. */
  public List<QueuedRun> behind() {
    return queue.stream().filter(run -> !run.part().runId().equals(runId)).toList();
  }

  /** A call of a run's Python code that has not returned for some seconds. */
  public record SlowCall(String text, double seconds) {}

  /** Returns a run that is in progress or waits for its turn. */
  public Optional<QueuedRun> queued(String id) {
    return queue.stream().filter(run -> run.part().runId().equals(id)).findFirst();
  }

  public Optional<String> clientOf(int learner) {
    return learner < clients.size() ? Optional.of(clients.get(learner)) : Optional.empty();
  }

  /**
   * The status of one node.
   *
   * @param address the address of its actor system
   * @param state its state in the run, or else in the cluster; empty if it has none
   * @param silentSeconds time since its last message if reports are overdue; otherwise 0
   * @param report its latest report; empty before the first
   * @param slowCall the longest slow call on the node; empty without one
   */
  public record NodeStatus(
      String name,
      String address,
      boolean isReachable,
      String state,
      double silentSeconds,
      List<NodeReport> report,
      NodeCapacity capacity,
      List<SlowCall> slowCall)
      implements ControlMessage {
    public NodeStatus {
      report = List.copyOf(report);
    }

    /** Creates the status of a node without a slow call. */
    public NodeStatus(
        String name,
        String address,
        boolean isReachable,
        String state,
        double silentSeconds,
        List<NodeReport> report,
        NodeCapacity capacity) {
      this(name, address, isReachable, state, silentSeconds, report, capacity, List.of());
    }

    /** Creates the status of a node that offers no lanes to a run. */
    public NodeStatus(
        String name,
        String address,
        boolean isReachable,
        String state,
        double silentSeconds,
        List<NodeReport> report) {
      this(name, address, isReachable, state, silentSeconds, report, NodeCapacity.NONE);
    }

    /** Returns whether the node's report is current. */
    public boolean answers() {
      return isReachable && silentSeconds == 0;
    }

    /** Returns the number of learners in the node's latest report. */
    public int learners() {
      return report.stream().mapToInt(NodeReport::learners).sum();
    }
  }

  /** Returns the links in the nodes' latest reports. */
  public TransportSummary transport() {
    return TransportSummary.of(
        nodes.stream()
            .flatMap(node -> node.report().stream())
            .flatMap(report -> report.links().stream())
            .toList());
  }

  public boolean isOfCoordinator() {
    return seenBy.isEmpty();
  }

  /** Returns the number of learners on responsive nodes. */
  public int learnersLive() {
    return nodes.stream().filter(NodeStatus::answers).mapToInt(NodeStatus::learners).sum();
  }

  /** Returns the number of learners on unresponsive nodes, whose state is unknown. */
  public int learnersUnheard() {
    return nodes.stream().filter(node -> !node.answers()).mapToInt(NodeStatus::learners).sum();
  }
}
