package dev.starling.cluster.reporter;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.churn.ReturnBook;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.KeeperMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Tells the keeper which learners that were lost or moved go on at this node. A new keeper is told
 * again, as it may not have heard it. Used by the node's reporter.
 */
final class ReturnNotices {
  private final String runId;
  private final String node;
  private final Deque<ResumedLearner> latest = new ArrayDeque<>();

  ReturnNotices(String runId, String node) {
    this.runId = runId;
    this.node = node;
  }

  void add(ResumedLearner back, ActorRef<KeeperMessage> keeper) {
    latest.add(back);
    if (latest.size() > ReturnBook.MAX_KEPT) {
      latest.remove();
    }
    keeper.tell(new KeeperMessage.Resumed(runId, node, List.of(back)));
  }

  /** The latest of them, as many as a keeper keeps. */
  void tell(ActorRef<KeeperMessage> keeper) {
    if (!latest.isEmpty()) {
      keeper.tell(new KeeperMessage.Resumed(runId, node, List.copyOf(latest)));
    }
  }
}
