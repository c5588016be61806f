package dev.starling.cluster.reporter;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.measure.NodeOutages;

/**
 * The outages of a node's data plane since the clocks of a run started there. Used by the node's
 * reporter.
 */
final class RunOutages {
  private static final double NANOS = 1e9;

  private final String node;
  private final DataPlane plane;
  private final int countBefore;
  private final long nsBefore;

  /** Starts counting now. */
  RunOutages(String node, DataPlane plane) {
    this.node = node;
    this.plane = plane;
    // An outage in progress counts for this run.
    countBefore = plane.outages() - (plane.isDown() ? 1 : 0);
    nsBefore = plane.outageNs();
  }

  /** Returns the outages so far, including one in progress. */
  NodeOutages soFar() {
    double seconds = (plane.outageNs() - nsBefore) / NANOS;
    return new NodeOutages(node, plane.outages() - countBefore, seconds);
  }
}
