package dev.starling.gossiprate;

/**
 * One decision of a {@link NodeController}.
 *
 * @param plan for the node's learners
 * @param bits per parameter of a push to another machine: 32, 16 or 8
 * @param exchangesPerSecond paired exchanges that the machine starts if its link allows; 0 if
 *     learners push to other machines
 * @param demand for the other nodes
 * @param bottleneck why the node deviates from whole models, short updates and full speed
 * @param isSlowed whether the pace is clearly below what the learners could do
 * @param linkBudget bytes per second that the node allows itself; infinite if no limit is known
 * @param predicted the staleness in updates that {@code TwoLevelLaw} gives for the plan; NaN on a
 *     single machine
 * @param secondMomentSteps steps after which the next exchange carries Adam's second moment in any
 *     case
 * @param moveBits per parameter of the move that answers an exchange: {@code bits}, or 4
 */
public record NodeChoice(
    GossipPlan plan,
    int bits,
    double exchangesPerSecond,
    NodeDemand demand,
    Bottleneck bottleneck,
    boolean isSlowed,
    double linkBudget,
    double predicted,
    long secondMomentSteps,
    int moveBits) {

  /**
   * Creates a choice without a limit on the steps between two second moments, and with one
   * precision.
   */
  public NodeChoice(
      GossipPlan plan,
      int bits,
      double exchangesPerSecond,
      NodeDemand demand,
      Bottleneck bottleneck,
      boolean isSlowed,
      double linkBudget,
      double predicted) {
    this(
        plan,
        bits,
        exchangesPerSecond,
        demand,
        bottleneck,
        isSlowed,
        linkBudget,
        predicted,
        Long.MAX_VALUE,
        bits);
  }

  /** The choice of a node that has no link to any other learner. */
  public static final NodeChoice NONE =
      new NodeChoice(
          GossipPlan.NONE,
          Float.SIZE,
          0,
          new NodeDemand(1, Double.POSITIVE_INFINITY, 0),
          Bottleneck.NONE,
          false,
          Double.POSITIVE_INFINITY,
          Double.NaN);

  /** The resource that is scarcest. */
  public enum Bottleneck {
    NONE,
    /** The bandwidth of some node's link. */
    BANDWIDTH,
    /** The time that a push takes to arrive. */
    LATENCY,
    /** The CPU time for sending, mixing and quantizing. */
    CPU
  }
}
