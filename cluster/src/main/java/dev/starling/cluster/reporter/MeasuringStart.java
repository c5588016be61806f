package dev.starling.cluster.reporter;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Agrees with the other nodes on the first measured row of the staleness grid: the maximum of the
 * rows that the nodes propose at the end of their burn-in. A proposal is piggybacked on the
 * versions without which no row is complete. Every node therefore knows a proposal before it can
 * join that row, and all nodes begin with the same row. Later membership changes do not alter the
 * agreement. Does no input or output; used by one thread.
 *
 * @param <N> identifies a node
 */
final class MeasuringStart<N> {
  /** The proposal of a node that is still in its burn-in. */
  static final long OPEN = -1;

  private final Map<N, Long> others = new HashMap<>();
  private long proposed = OPEN;
  private long agreed = OPEN;

  /** Proposes row {@code index}; only the first call counts. */
  void propose(long index) {
    if (proposed == OPEN) {
      proposed = index;
    }
  }

  boolean isProposed() {
    return proposed != OPEN;
  }

  /** Records another node's proposal or agreed row, or {@link #OPEN}. */
  void hear(N node, long index) {
    others.put(node, index);
  }

  /** Stops waiting for nodes that have departed. */
  void retain(Collection<N> nodes) {
    others.keySet().retainAll(nodes);
  }

  /** Returns the row to send to the other nodes. */
  long rowToSend() {
    return agreed == OPEN ? proposed : agreed;
  }

  /** Returns the agreed row; {@link #OPEN} until there is one. */
  long agreed() {
    if (agreed == OPEN && proposed != OPEN && !others.containsValue(OPEN)) {
      agreed = others.values().stream().reduce(proposed, Math::max);
    }
    return agreed;
  }
}
