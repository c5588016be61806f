package dev.starling.measure;

import dev.starling.params.ParameterVector;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/**
 * Measured memory use of a node, in bytes.
 *
 * @param heapBytes Java heap after a collection
 * @param offHeapBytes live off-heap vectors: parameters, gradients, optimizer state and workspaces
 * @param logBytes memory-mapped files: Aeron's log buffers, as mapped by driver and client
 */
public record NodeMemory(long heapBytes, long offHeapBytes, long logBytes) {
  /** Not measured. */
  public static final NodeMemory NONE = new NodeMemory(0, 0, 0);

  /** Measures now; collects garbage first, which may take a while. */
  public static NodeMemory measure() {
    ManagementFactory.getMemoryMXBean().gc();
    return new NodeMemory(
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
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
