package dev.starling.ops.nodes;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.NumberFormats;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Waits for a node's graceful leave by polling the remaining nodes. Not thread-safe.
 *
 * @param node the leaving node
 * @param others a client connected to a node that stays
 */
public record LeavingNode(NodeStatus node, ClusterClient others, NanoClock clock) {
  private static final long MAX_LEAVING_NS = TimeUnit.SECONDS.toNanos(60);

  /**
   * Relocatable learners are live again within seconds; learners pinned to their data never are.
   */
  private static final long MAX_MOVING_NS = TimeUnit.SECONDS.toNanos(15);

  private static final long CHECK_MS = 200;

  /**
   * Blocks until the node has left or the wait times out, and returns a one-line report on the node
   * and its learners.
   */
  public String awaitEnd() {
    ClusterStatus now = await(this::isGone, MAX_LEAVING_NS);
    if (!isGone(now)) {
      return "node %s has not left within %d s: check its log"
          .formatted(node.name(), TimeUnit.NANOSECONDS.toSeconds(MAX_LEAVING_NS));
    }
    return "node " + node.name() + " has left" + learners(await(this::isSettled, MAX_MOVING_NS));
  }

  private ClusterStatus await(Predicate<ClusterStatus> isSo, long timeoutNs) {
    IdleStrategy idle = new SleepingMillisIdleStrategy(CHECK_MS);
    long beganNs = clock.nanoTime();
    ClusterStatus now = others.status();
    while (!isSo.test(now) && clock.nanoTime() - beganNs < timeoutNs) {
      idle.idle();
      now = others.status();
    }
    return now;
  }

  private boolean isGone(ClusterStatus now) {
    return now.nodes().stream().noneMatch(each -> each.address().equals(node.address()));
  }

  private boolean isSettled(ClusterStatus now) {
    return now.isOfCoordinator()
        && (now.runId().isEmpty()
            || lastDeparture(now).filter(gone -> gone.live() == gone.learners()).isPresent());
  }

  /** Describes what happened to the node's learners; empty if no run is in progress. */
  private String learners(ClusterStatus now) {
    return now.runId().isEmpty() ? "" : lastDeparture(now).map(LeavingNode::learners).orElse("");
  }

  /** Returns the latest departure, since a node of the same name may have left earlier. */
  private Optional<NodeDeparture> lastDeparture(ClusterStatus now) {
    return now.departures().stream()
        .filter(gone -> gone.node().equals(node.name()))
        .reduce((first, last) -> last);
  }

  private static String learners(NodeDeparture gone) {
    String all = NumberFormats.learners(gone.learners());
    if (gone.live() == gone.learners()) {
      return gone.learners() == 0
          ? "; its learners had already been handed over"
          : "; its %s %s on other nodes"
              .formatted(all, gone.learners() == 1 ? "continues" : "continue");
    }
    return "; of its %s %d have resumed on other nodes so far".formatted(all, gone.live());
  }
}
