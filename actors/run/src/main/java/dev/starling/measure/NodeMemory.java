package dev.starling.measure;

import dev.starling.params.ParameterVector;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/**
 * Measured memory use of a node, in bytes.
 *
 * @param heapBytes Java heap after a collection; 0 if it was not measured
 * @param offHeapBytes live off-heap vectors: parameters, gradients, optimizer state and workspaces
 * @param logBytes memory-mapped files: Aeron's log buffers, as mapped by driver and client
 */
public record NodeMemory(long heapBytes, long offHeapBytes, long logBytes) {
  /** Not measured. */
  public static final NodeMemory NONE = new NodeMemory(0, 0, 0);

  /**
   * Fewer learners take less heap than the classes and reports of a run, so their share is not
   * worth a full collection, which stops the node.
   */
  private static final int MIN_LEARNERS_FOR_HEAP = 256;

  /** Measures now; for a run of many learners collects garbage first, which may take a while. */
  public static NodeMemory measure(int learners) {
    long heapBytes = 0;
    if (learners >= MIN_LEARNERS_FOR_HEAP) {
      ManagementFactory.getMemoryMXBean().gc();
      heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
    return new NodeMemory(
        heapBytes,
        ParameterVector.liveBytes(),
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("mapped"))
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum());
  }

  /**
   * Returns the growth of heap and off-heap memory since {@code before}, with all current log
   * buffers.
   */
  public NodeMemory since(NodeMemory before) {
    return new NodeMemory(
        Math.max(0, heapBytes - before.heapBytes),
        Math.max(0, offHeapBytes - before.offHeapBytes),
        logBytes);
  }

  public NodeMemory plus(NodeMemory other) {
    return new NodeMemory(
        heapBytes + other.heapBytes, offHeapBytes + other.offHeapBytes, logBytes + other.logBytes);
  }
}
