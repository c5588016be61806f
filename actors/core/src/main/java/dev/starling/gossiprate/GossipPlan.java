package dev.starling.gossiprate;

import java.util.Arrays;

/**
 * The choices of a {@link NodeController} that the node's learners follow.
 *
 * <p>A learner counts versions, its learning-rate schedule and its limit in configured updates,
 * whatever the plan. {@code updateLength} only sets how many of those the staleness target counts
 * as one. Pushes interleave with the steps of an update, so this equals a larger τ, without
 * changing the amount of work or a learner's weight in the objective.
 *
 * @param updateLength configured updates per update, 1 or more
 * @param leadFactor factor on the configured lead, 1 or more
 * @param localPushes pushes to the learner's own machine, per configured update
 * @param remotePushes pushes to other machines, per configured update
 * @param fanOut learners that mix each push to another machine
 * @param maxRate configured updates per second that a learner may make; infinite for no limit
 * @param neighbours the learners of the machine in ascending order; must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record GossipPlan(
    int updateLength,
    int leadFactor,
    double localPushes,
    double remotePushes,
    int fanOut,
    double maxRate,
    int[] neighbours) {

  /** Leaves the gossip rate, the peers and the pace to each learner. */
  public static final GossipPlan NONE =
      new GossipPlan(1, 1, 0, 0, 1, Double.POSITIVE_INFINITY, new int[0]);

  /**
   * Like {@link #NONE}, but {@link #holdsBack} and {@link #skipsBacklog}; for paced learners, which
   * have no controller.
   */
  public static final GossipPlan HOLD_BACK = NONE.withMaxRate(Double.MAX_VALUE);

  public GossipPlan {
    if (updateLength < 1
        || leadFactor < 1
        || !(localPushes >= 0 && remotePushes >= 0 && maxRate > 0)) {
      throw new IllegalArgumentException(
          "a gossip plan needs a positive update length, lead factor and rate, and push rates of 0 or more;"
              + " got %d, %d, %s, %s and %s"
                  .formatted(updateLength, leadFactor, maxRate, localPushes, remotePushes));
    }
  }

  /** Returns a plan that sets only the update length; each learner's own policy sets the rate. */
  public static GossipPlan ofLength(int updateLength) {
    return new GossipPlan(updateLength, 1, 0, 0, 1, Double.POSITIVE_INFINITY, NONE.neighbours);
  }

  /** Returns a copy that allows {@code rate} configured updates per second. */
  public GossipPlan withMaxRate(double rate) {
    return new GossipPlan(
        updateLength, leadFactor, localPushes, remotePushes, fanOut, rate, neighbours);
  }

  /** Returns whether this plan changes anything, if only the update length. */
  public boolean hasEffect() {
    return isActive() || updateLength > 1;
  }

  /** Returns whether this plan replaces the learner's own choices. */
  public boolean isActive() {
    return neighbours.length > 0;
  }

  /** Returns whether the learners push only within their machine, which exchanges for them. */
  public boolean isLocal() {
    return isActive() && remotePushes == 0;
  }

  /**
   * Returns whether the learners of a {@link ShortRun} wait for those that are behind. A plan that
   * limits the pace says so, unless its pushes between machines are under the ordinary lead.
   */
  public boolean holdsBack() {
    return Double.isFinite(maxRate) && remotePushes == 0;
  }

  /**
   * Returns whether paced learners give up the updates and pushes that a stall has made overdue,
   * and go on at their rates. Otherwise they would make all those steps without a new model, which
   * overshoots, and flood their peers with copies of one model.
   */
  public boolean skipsBacklog() {
    return holdsBack() && !isActive();
  }

  public boolean isNeighbour(int learner) {
    return Arrays.binarySearch(neighbours, learner) >= 0;
  }

  /** Returns all pushes per configured update. */
  public double pushes() {
    return localPushes + remotePushes;
  }

  /**
   * Returns the importance weight of a received model: its source's share of the peers, divided by
   * the source's share of the received models. Most models come from the learner's own machine, so
   * their unweighted average would be biased toward that machine's data. The mean weight is 1.
   *
   * @param learners the number of live learners
   */
  public double importance(int source, int learners) {
    double remoteReceipts = remotePushes * fanOut;
    if (neighbours.length < 2
        || neighbours.length >= learners
        || localPushes * remoteReceipts == 0) {
      return 1;
    }
    double localPeers = (neighbours.length - 1.0) / (learners - 1);
    double localReceipts = localPushes / (localPushes + remoteReceipts);
    return isNeighbour(source)
        ? localPeers / localReceipts
        : (1 - localPeers) / (1 - localReceipts);
  }
}
