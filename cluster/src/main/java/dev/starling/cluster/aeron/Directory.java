package dev.starling.cluster.aeron;

import java.util.Arrays;

/**
 * The routing table from learners to their host nodes. The control plane writes it as learners
 * move, and every lane reads it for each push. A stale entry costs one dropped frame, which gossip
 * tolerates. The table is replaced as a whole, so readers need no lock.
 */
public final class Directory {
  /** No node is known to host the learner. */
  public static final int UNKNOWN = -1;

  private volatile int[] homes = {};

  /** Marks the hosts of all {@code learners} as unknown. */
  public void reset(int learners) {
    int[] unknown = new int[learners];
    Arrays.fill(unknown, UNKNOWN);
    homes = unknown;
  }

  /**
   * Replaces the whole table.
   *
   * @param updated for each learner an index into the data plane's routes, or {@link #UNKNOWN};
   *     must not be modified afterwards
   */
  public void publish(int[] updated) {
    homes = updated;
  }

  /** Returns the whole table, which must not be modified; a new array after every change. */
  public int[] nodeByLearner() {
    return homes;
  }

  /** Returns the route index of the node that hosts {@code learner}, or {@link #UNKNOWN}. */
  public int nodeOf(int learner) {
    int[] current = homes;
    return learner < current.length ? current[learner] : UNKNOWN;
  }
}
