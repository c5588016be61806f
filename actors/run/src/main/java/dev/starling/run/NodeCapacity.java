package dev.starling.run;

/**
 * The resources that a node offers to learners.
 *
 * @param lanes its worker threads, including the extra lanes; see {@link #isSpread}
 * @param memoryBytes the physical memory of its machine, or its container's limit
 * @param heapBytes its JVM's maximum heap; 0 if unknown
 * @param operationsPerSecond the floating-point throughput of one lane; 0 if not measured
 */
public record NodeCapacity(
    int lanes, long memoryBytes, long heapBytes, double operationsPerSecond) {
  /** The capacity of a node that is lost, or hosts no learners of a cluster. */
  public static final NodeCapacity NONE = new NodeCapacity(0, 0);

  /** Spread learners are placed one at a time, which would delay the start of a larger run. */
  public static final int MAX_SPREAD_LEARNERS = 256;

  /** Creates a capacity whose heap and speed are unknown. */
  public NodeCapacity(int lanes, long memoryBytes) {
    this(lanes, memoryBytes, 0, 0);
  }

  /** Returns the capacity of a node that has this machine's memory to itself. */
  public static NodeCapacity ofThisMachine(int lanes, double operationsPerSecond) {
    return new NodeCapacity(
        lanes, ModelMemory.machineBytes(), Runtime.getRuntime().maxMemory(), operationsPerSecond);
  }

  /**
   * Returns whether a run's learners are spread over all cores, in proportion to the nodes' lanes.
   * Other runs give each node the same number. Among several nodes, those runs leave the extra
   * lanes idle, because a transport that waits for a core would make their models stale.
   */
  public static boolean isSpread(RunDescription run) {
    return run.gossip().algorithm().isPrimal()
        && !run.data().placement().isLocal()
        && !run.isStaged()
        && run.learners() <= MAX_SPREAD_LEARNERS;
  }

  /** Returns how many learners, each on its own lane, fit in half of the memory; at least 1. */
  public long learnersThatFit(RunDescription run, int parameters) {
    return Math.max(1, memoryBytes / 2 / ModelMemory.bytesWithLane(run, parameters));
  }
}
