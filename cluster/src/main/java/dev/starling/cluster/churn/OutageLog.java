package dev.starling.cluster.churn;

import dev.starling.measure.NodeOutages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Logs the media driver outages that nodes report. The entry of a departed node stays; a node that
 * rejoins under the same name gets a new one. Used by one thread.
 */
public final class OutageLog {
  /** A longer log would not fit into a message; the oldest entries are kept. */
  static final int MAX_KEPT = 100;

  /** The index of a node that did not fit into the list. */
  private static final int NOWHERE = -1;

  private final List<NodeOutages> kept;

  /** The list index of each current member that has had an outage, by name. */
  private final Map<String, Integer> open = new HashMap<>();

  private int notKept;

  /** Continues the log of the previous coordinator. */
  OutageLog(MembershipEvents before) {
    kept = new ArrayList<>(before.outages());
    notKept = before.outagesNotKept();
    for (int i = 0; i < kept.size(); i++) {
      open.put(kept.get(i).node(), i);
    }
  }

  /** Updates a node's entry from its report; a node without outages has no entry. */
  public void hear(NodeOutages now) {
    if (now.count() == 0) {
      return;
    }
    int entry = open.getOrDefault(now.node(), NOWHERE);
    if (entry != NOWHERE && isSameStay(kept.get(entry), now)) {
      kept.set(entry, now);
    } else if (kept.size() < MAX_KEPT) {
      open.put(now.node(), kept.size());
      kept.add(now);
    } else if (entry != NOWHERE || !open.containsKey(now.node())) {
      open.put(now.node(), NOWHERE);
      notKept++;
    }
  }

  /** Detects a restart: a node's figures never decrease while it stays. */
  private static boolean isSameStay(NodeOutages before, NodeOutages now) {
    return now.count() >= before.count() && now.seconds() >= before.seconds();
  }

  void onDeparture(String node) {
    open.remove(node);
  }

  /** Returns the number of nodes with outages beyond the first {@value #MAX_KEPT}. */
  int notKept() {
    return notKept;
  }

  /** Returns at most {@value #MAX_KEPT} entries, in the order of each node's first outage. */
  public List<NodeOutages> list() {
    return List.copyOf(kept);
  }
}
