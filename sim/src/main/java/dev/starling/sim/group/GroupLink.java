package dev.starling.sim.group;

/**
 * The path from one machine of a group to another, at one time.
 *
 * @param bitsPerSecond rate at which the sender's frames leave; its paths share one uplink
 * @param latencyNs one-way delay
 * @param loss probability that a heartbeat or a frame is lost; 1 for a path that is cut
 */
public record GroupLink(double bitsPerSecond, long latencyNs, double loss) {
  /** The links of a group over time. */
  public interface Schedule {
    GroupLink between(int from, int to, long nowNs);
  }
}
