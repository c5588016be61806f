package dev.starling.sim;

import dev.starling.random.RandomStream;
import java.util.List;

/**
 * Draws the faults of one source's pushes. Each kind of fault has its own random stream, so
 * enabling one does not shift the draws of another. Used by one thread.
 */
final class PushFaults {
  private final NetworkOptions options;
  private final double loss;
  private final List<NetworkPartition> partitions;
  private final RandomStream losses;
  private final RandomStream duplicates;
  private final RandomStream latencies;
  private final RandomStream frameLosses;
  private final RandomStream delays;

  /**
   * Creates the streams of one source.
   *
   * @param loss probability that a whole push is lost, over all causes
   */
  PushFaults(NetworkOptions options, double loss, long seed, int source) {
    this.options = options;
    this.loss = loss;
    partitions = options.partitions();
    losses = RandomStream.named(seed, "network-loss", source);
    duplicates = RandomStream.named(seed, "network-duplication", source);
    latencies = RandomStream.named(seed, "network-latency", source);
    frameLosses = RandomStream.named(seed, "network-frame-loss", source);
    delays = RandomStream.named(seed, "network-reordering", source);
  }

  boolean losesPush() {
    return loss > 0 && losses.nextDouble() < loss;
  }

  boolean duplicatesPush() {
    return options.duplication() > 0 && duplicates.nextDouble() < options.duplication();
  }

  long latencyNs() {
    return options.latency().isNone() ? 0 : options.latency().drawNs(latencies);
  }

  boolean losesFrame(int source, int target, long nowNs) {
    if (options.frameLoss() > 0 && frameLosses.nextDouble() < options.frameLoss()) {
      return true;
    }
    for (int i = 0; i < partitions.size(); i++) {
      if (partitions.get(i).separates(source, target, nowNs)) {
        return true;
      }
    }
    return false;
  }

  /** Draws the extra delay of a frame. */
  long delayNs() {
    return options.reordering() > 0 && delays.nextDouble() < options.reordering()
        ? VirtualTime.nanos(options.reorderingSeconds() * delays.nextDouble())
        : 0;
  }

  /** Returns whether all frames of a push arrive, or are lost, together. */
  boolean keepsFramesTogether() {
    return options.frameLoss() == 0 && options.reordering() == 0 && partitions.isEmpty();
  }

  /** Returns whether there are neither faults nor latency. */
  boolean isHarmless() {
    return loss == 0
        && options.duplication() == 0
        && options.latency().isNone()
        && keepsFramesTogether();
  }
}
