package dev.starling.cluster.aeron;

/**
 * The logs for the streams from one node to another, or to itself.
 *
 * @param sendingLanes how many of the sender's lanes, the first ones, get streams
 * @param receivingLanes how many of the receiver's lanes, the first ones, get streams
 */
record LogPlan(LogLayout layout, int sendingLanes, int receivingLanes, int termBytes) {
  /** The logs for one more node take at most an eighth of the space that is still free. */
  private static final int FREE_SPACE_PER_ROUTE = 8;

  long logs() {
    return layout.logs(sendingLanes, receivingLanes);
  }

  /** Returns the size of the logs at one end. */
  long bytes() {
    return logs() * TransportBudget.logBytes(termBytes);
  }

  /** Returns whether several lanes write to each log. */
  boolean isShared() {
    return layout != LogLayout.PER_PAIR && sendingLanes > 1;
  }

  /** Returns whether the receiver reads the log through its {@link NodeInbox}. */
  boolean usesInbox() {
    return layout == LogLayout.PER_NODE && receivingLanes > 1;
  }

  /**
   * Adapts the plan to a directory that has filled up since the node started. Shortens the terms,
   * and takes fewer logs if even the shortest would fill more than half of the space.
   */
  LogPlan within(long freeBytes) {
    int shortened =
        TransportBudget.shortenedTermBytes(termBytes, logs(), freeBytes / FREE_SPACE_PER_ROUTE);
    LogPlan plan = new LogPlan(layout, sendingLanes, receivingLanes, shortened);
    if (plan.bytes() <= freeBytes / 2 || layout == LogLayout.PER_NODE) {
      return plan;
    }
    LogLayout next = layout == LogLayout.PER_PAIR ? LogLayout.PER_LANE : LogLayout.PER_NODE;
    return new LogPlan(next, sendingLanes, receivingLanes, termBytes).within(freeBytes);
  }
}
