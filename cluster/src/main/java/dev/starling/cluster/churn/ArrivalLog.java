package dev.starling.cluster.churn;

import dev.starling.summary.NodeArrival;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Logs the nodes that joined a running run, and the learners that they took over. Migrations after
 * the next membership change are not attributed to an arrival. Used by one thread.
 */
public final class ArrivalLog {
  /** A longer log would not fit into a message; the oldest entries are kept. */
  static final int MAX_KEPT = 100;

  private final List<NodeArrival> kept;
  private int notKept;

  /** Whether migrations are still attributed to the last arrival. */
  private boolean isOpen;

  /** Continues the log of the previous coordinator. */
  ArrivalLog(MembershipEvents before) {
    kept = new ArrayList<>(before.arrivals());
    notKept = before.arrivalsNotKept();
  }

  /**
   * Logs that the clocks of a newly joined node have started.
   *
   * @param atSeconds run time at which it was asked to take part
   * @return the entry; empty if the log is full
   */
  public Optional<NodeArrival> add(String node, double atSeconds, double nowSeconds) {
    isOpen = kept.size() < MAX_KEPT;
    if (!isOpen) {
      notKept++;
      return Optional.empty();
    }
    NodeArrival come = new NodeArrival(node, atSeconds, nowSeconds - atSeconds, 0, Double.NaN);
    kept.add(come);
    return Optional.of(come);
  }

  /** Counts a learner that has migrated gracefully to {@code node}. */
  void onMoved(String node, double nowSeconds) {
    int last = kept.size() - 1;
    if (isOpen && kept.get(last).node().equals(node)) {
      kept.set(last, kept.get(last).withLearner(nowSeconds));
    }
  }

  void onDeparture() {
    isOpen = false;
  }

  List<NodeArrival> list() {
    return List.copyOf(kept);
  }

  /** Returns the number of arrivals beyond the first {@value #MAX_KEPT}. */
  int notKept() {
    return notKept;
  }
}
