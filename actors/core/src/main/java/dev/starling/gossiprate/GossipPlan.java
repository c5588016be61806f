package dev.starling.gossiprate;

/**
 * The choices of a {@link NodeController} that the node's learners follow.
 *
 * <p>A learner counts versions, its learning-rate schedule and its limit in configured updates,
 * whatever the plan. {@code updateLength} only sets how many of those the staleness target and the
 * lead count as one. Pushes interleave with the steps of an update, so this equals a larger τ,
 * without changing the amount of work or a learner's weight in the objective.
 *
 * @param updateLength configured updates per update, 1 or more
 * @param localPushes pushes to the learner's own machine, per configured update
 * @param remotePushes pushes to other machines, per configured update
 * @param maxRate configured updates per second that a learner may make; infinite for no limit
 * @param neighbours the learners of the machine in ascending order; must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record GossipPlan(
    int updateLength, double localPushes, double remotePushes, double maxRate, int[] neighbours) {

  /** Leaves the gossip rate, the peers and the pace to each learner. */
  public static final GossipPlan NONE =
      new GossipPlan(1, 0, 0, Double.POSITIVE_INFINITY, new int[0]);

  public GossipPlan {
    if (updateLength < 1 || !(localPushes >= 0 && remotePushes >= 0 && maxRate > 0)) {
      throw new IllegalArgumentException(
          "a gossip plan needs a positive update length and rate, and push rates of 0 or more;"
              + " got %d, %s, %s and %s"
                  .formatted(updateLength, maxRate, localPushes, remotePushes));
    }
  }

  /** Returns whether this plan replaces the learner's own choices. */
  public boolean isActive() {
    return neighbours.length > 0;
  }

  /** Returns all pushes per configured update. */
  public double pushes() {
    return localPushes + remotePushes;
  }
}
