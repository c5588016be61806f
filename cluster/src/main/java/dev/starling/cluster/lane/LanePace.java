package dev.starling.cluster.lane;

import dev.starling.gossiprate.GossipPlan;

/**
 * Converts the pace of a node's plan from machine time, in which the controller measures, to the
 * time of a {@link LaneClock}, on which learners wait. That clock leaves stalls out. Without the
 * conversion, a learner on a busy core would wait for its pace in addition to the stalls.
 *
 * <p>Used by the lane's thread.
 */
final class LanePace {
  private boolean hasPrevious;
  private long previousMachineNs;
  private long previousLaneNs;

  /**
   * Returns {@code plan} with its rate limit per second of lane time. The lane is assumed to stall
   * as much as it did since the previous call.
   */
  GossipPlan convert(GossipPlan plan, long machineNs, long laneNs) {
    long machineElapsedNs = machineNs - previousMachineNs;
    long laneElapsedNs = laneNs - previousLaneNs;
    boolean hasStalled = hasPrevious && laneElapsedNs > 0 && machineElapsedNs > laneElapsedNs;
    hasPrevious = true;
    previousMachineNs = machineNs;
    previousLaneNs = laneNs;
    return hasStalled ? plan.withMaxRate(plan.maxRate() * machineElapsedNs / laneElapsedNs) : plan;
  }
}
