package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.measure.NodeOutages;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.summary.NodeDeparture;
import java.util.List;

/**
 * How a cluster and its run stand.
 *
 * @param nodes that can be reached, or that take part in the run
 * @param lost nodes that went without leaving in good order and have not come back, none of {@code
 *     nodes}; for an hour after the cluster has given them up
 * @param runId empty when no run is under way
 * @param phase of the run
 * @param learners of the run
 * @param stalenessTarget of the run
 * @param progress the last one; empty before the first
 * @param departures of nodes during this run
 * @param outages of nodes during this run
 * @param seenBy empty when the coordinator of runs tells; else it does not answer, and this is the
 *     name of the node that tells whom it takes for members, and nothing of a run
 */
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
    String seenBy)
    implements ControlMessage {
  public ClusterStatus {
    nodes = List.copyOf(nodes);
    lost = List.copyOf(lost);
    progress = List.copyOf(progress);
    departures = List.copyOf(departures);
    outages = List.copyOf(outages);
  }

  /**
   * How a node stands.
   *
   * @param name of the node
   * @param address of its control plane
   * @param isReachable whether the others can reach it
   * @param state of its part in the run, or else in the cluster; empty without one
   * @param silentSeconds since its last word, where that is longer ago than it should be; else 0
   * @param report the last one; empty before the first
   */
  public record NodeStatus(
      String name,
      String address,
      boolean isReachable,
      String state,
      double silentSeconds,
      List<NodeReport> report)
      implements ControlMessage {
    public NodeStatus {
      report = List.copyOf(report);
    }

    /** Whether its report still tells how it stands. */
    public boolean answers() {
      return isReachable && silentSeconds == 0;
    }

    /** Learners that lived there by its last report. */
    public int learners() {
      return report.stream().mapToInt(NodeReport::learners).sum();
    }
  }

  /** Whether the coordinator of runs has told this. */
  public boolean isOfCoordinator() {
    return seenBy.isEmpty();
  }

  /** Learners on nodes that answer. */
  public int learnersLive() {
    return nodes.stream().filter(NodeStatus::answers).mapToInt(NodeStatus::learners).sum();
  }

  /** Learners on nodes that do not answer: nobody knows how they stand. */
  public int learnersUnheard() {
    return nodes.stream().filter(node -> !node.answers()).mapToInt(NodeStatus::learners).sum();
  }
}
