package dev.starling.gossiprate;

import dev.starling.topology.Topology;
import dev.starling.version.Origins;

/**
 * The gossip-rate policy ("capacity"). Chooses a learner's gossip rate λ from local observations:
 * the network's update rate, the number of live learners, and the staleness of received pushes.
 * {@link BackPressureLimiter} then limits λ to what the link and the lane sustain. Used by one
 * thread.
 */
public interface CapacityController {

  /**
   * Creates the controller that {@code settings} describe.
   *
   * @param readersPerEvent number of learners that receive a model per gossip event: 1 for a push,
   *     2 for an exchange
   */
  static CapacityController of(
      CapacitySettings settings, Topology topology, Origins origins, int readersPerEvent) {
    if (settings instanceof CapacitySettings.Law law) {
      return new StalenessTargetCapacity(law, topology.isComplete(), origins, readersPerEvent);
    }
    if (settings instanceof CapacitySettings.Opportunistic opportunistic) {
      return new OpportunisticCapacity(opportunistic, readersPerEvent);
    }
    double fixed = ((CapacitySettings.Fixed) settings).rate();
    return (updateRate, live) -> live > 1 ? fixed : 0;
  }

  /**
   * Returns the current λ, in pushes per second.
   *
   * @param updateRate r̂: updates per second per learner
   * @param live n: live learners, including this one
   * @return 0 for no gossip
   */
  double rate(double updateRate, int live);

  /**
   * Whether a learner gossips only in a window after each of its updates, at the rate n·λ; see
   * {@link OpportunisticCapacity}.
   */
  default boolean isWindowed() {
    return false;
  }

  /** Whether a push carries the versions of all origins, rather than only the sender's. */
  default boolean relaysVersions() {
    return true;
  }

  /**
   * Reports a mixed push. Closed-loop controllers override this method and {@link #integral()};
   * open-loop controllers ignore it.
   *
   * @param staleness number of the source's updates that were new, or NaN if not informative
   * @param weight the push's mixing weight w
   * @param sourceIntegral the source's integral term
   */
  default void onMixed(double staleness, double weight, double sourceIntegral) {}

  /**
   * Reports by how many updates per origin the receiver was ahead of a push. Sender and receiver
   * are equally stale on average, so the mean is the updates made during the flight.
   *
   * @param isDelayed whether the push crossed a link with latency; {@code updates} is 0 otherwise
   */
  default void onLag(double updates, boolean isDelayed) {}

  /** Replaces {@link #onLag} under back-pressure, where a push spends its flight in queues. */
  default void onQueued() {}

  /** Returns the integral term, piggybacked on each push and averaged like the model; 0 if none. */
  default double integral() {
    return 0;
  }

  /** Restores a saved integral term. */
  default void restoreIntegral(double saved) {}
}
