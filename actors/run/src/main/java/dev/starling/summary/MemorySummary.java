package dev.starling.summary;

import dev.starling.measure.NodeMemory;

/**
 * The memory that a run took on all nodes: usage at its end, minus usage after loading the data and
 * before creating learners.
 *
 * @param heapBytesPerLearner Java heap after a collection; null if the run has few learners, or the
 *     heap has shrunk
 * @param offHeapBytesPerLearner parameters, gradients and batches
 * @param logBytesPerLearner Aeron's memory-mapped log buffers at the end
 */
public record MemorySummary(
    Double heapBytesPerLearner,
    double offHeapBytesPerLearner,
    double logBytesPerLearner,
    long heapBytes,
    long offHeapBytes,
    long logBytes) {

  /** Returns null if no node has measured its memory. */
  static MemorySummary of(NodeMemory taken, double learners) {
    return taken.equals(NodeMemory.NONE)
        ? null
        : new MemorySummary(
            taken.heapBytes() == 0 ? null : (Double) (taken.heapBytes() / learners),
            taken.offHeapBytes() / learners,
            taken.logBytes() / learners,
            taken.heapBytes(),
            taken.offHeapBytes(),
            taken.logBytes());
  }
}
