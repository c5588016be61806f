package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;

/** A node's subscriptions on one channel: one per lane, and a {@link NodeInbox}. */
final class LaneSubscriptions {
  private final Subscription[] byLane;

  /** Null on a node with one lane. */
  private final NodeInbox inbox;

  LaneSubscriptions(Aeron aeron, String channel, Route local) {
    byLane = new Subscription[local.lanes()];
    for (int lane = 0; lane < byLane.length; lane++) {
      byLane[lane] = aeron.addSubscription(channel, local.streamOf(lane));
    }
    inbox =
        byLane.length == 1
            ? null
            : new NodeInbox(aeron.addSubscription(channel, local.inboxStream()), byLane.length);
  }

  /**
   * Returns the number of fragments that {@code lane} has received. Must be called on that lane.
   */
  int poll(int lane, FragmentHandler handler, int maxFragments) {
    int fragments = inbox == null ? 0 : inbox.poll(lane, handler, maxFragments);
    return fragments + byLane[lane].poll(handler, maxFragments - fragments);
  }

  /** See {@link NodeInbox#recall}. */
  void recallInbox() {
    if (inbox != null) {
      inbox.recall();
    }
  }
}
