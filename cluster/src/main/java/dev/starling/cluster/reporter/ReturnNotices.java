package dev.starling.cluster.reporter;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.churn.ReturnLog;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.CoordinatorMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Notifies the coordinator of learners that have recovered on this node, and repeats the notices
 * after a failover. Used by the node's reporter.
 */
final class ReturnNotices {
  private final String runId;
  private final String node;
  private final Deque<ResumedLearner> latest = new ArrayDeque<>();

  ReturnNotices(String runId, String node) {
    this.runId = runId;
    this.node = node;
  }

  void add(ResumedLearner back, ActorRef<CoordinatorMessage> coordinator) {
    latest.add(back);
    if (latest.size() > ReturnLog.MAX_KEPT) {
      latest.remove();
    }
    coordinator.tell(new CoordinatorMessage.Resumed(runId, node, List.of(back)));
  }

  /** Sends the latest notices again, as many as a coordinator logs. */
  void tell(ActorRef<CoordinatorMessage> coordinator) {
    if (!latest.isEmpty()) {
      coordinator.tell(new CoordinatorMessage.Resumed(runId, node, List.copyOf(latest)));
    }
  }
}
