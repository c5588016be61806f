package dev.starling.measure;

/**
 * A possible reason why a learner is staler or slower than its peers. Each symptom is measured as a
 * fraction in [0, 1], and has a reporting threshold and a cause.
 */
public enum Symptom {
  /** The learner's update rate is below that of its peers, or below its configured rate. */
  FEW_UPDATES(Cause.COMPUTE, 0.1),
  /**
   * The learner's lane (worker thread) is saturated. Applies to paced clocks only, because natural
   * clocks always saturate a lane.
   */
  BUSY_LANE(Cause.COMPUTE, 0.9),
  /** Gossip ticks find the previous push still unsent. */
  UNSENT_PUSHES(Cause.LINK, 0.1),
  /** The transport abandons the learner's pushes, or no peer is connected. */
  FAILED_PUSHES(Cause.LINK, 0.05),
  /** Pushes to the learner are lost or incomplete. */
  LOST_PUSHES(Cause.LINK, 0.1),
  /** Gossip ticks run after the next one is already due. */
  LATE_TICKS(Cause.QUEUE, 0.25),
  /** No symptom reaches its threshold; some learner is always last. */
  NONE(Cause.CHANCE, 1);

  private final Cause cause;
  private final double threshold;

  Symptom(Cause cause, double threshold) {
    this.cause = cause;
    this.threshold = threshold;
  }

  public Cause cause() {
    return cause;
  }

  double threshold() {
    return threshold;
  }

  /** The resource that is the likely bottleneck. */
  public enum Cause {
    /** The learner's computation, or the CPU core that runs its lane. */
    COMPUTE,
    /** The network path from or to its peers. */
    LINK,
    /** Queueing delay on the lane. */
    QUEUE,
    /** No bottleneck: random variation. */
    CHANCE
  }
}
