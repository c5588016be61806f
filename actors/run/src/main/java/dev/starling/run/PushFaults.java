package dev.starling.run;

import dev.starling.random.RandomStream;
import java.util.List;

/**
 * Draws the faults of a sequence of pushes: all pushes of one source in the simulator, and a single
 * push on a node. Each kind of fault has its own random stream, so enabling one does not shift the
 * draws of another. Used by one thread.
 */
public final class PushFaults {
  /** Draws nothing, so that all threads may share it. */
  public static final PushFaults NONE = new PushFaults(NetworkOptions.PERFECT, 0, 0, 0);

  private final NetworkOptions options;
  private final double loss;
  private final List<NetworkPartition> partitions;
  private final RandomStream losses;
  private final RandomStream duplicates;
  private final RandomStream latencies;
  private final RandomStream frameLosses;
  private final RandomStream delays;

  /**
   * Creates the streams of one sequence.
   *
   * @param loss probability that a whole push is lost, over all causes
   * @param id identifies the sequence within the run
   */
  public PushFaults(NetworkOptions options, double loss, long seed, long id) {
    this.options = options;
    this.loss = loss;
    partitions = options.partitions();
    losses = RandomStream.named(seed, "network-loss", id);
    duplicates = RandomStream.named(seed, "network-duplication", id);
    latencies = RandomStream.named(seed, "network-latency", id);
    frameLosses = RandomStream.named(seed, "network-frame-loss", id);
    delays = RandomStream.named(seed, "network-reordering", id);
  }

  public boolean losesPush() {
    return loss > 0 && losses.nextDouble() < loss;
  }

  public boolean duplicatesPush() {
    return options.duplication() > 0 && duplicates.nextDouble() < options.duplication();
  }

  public long latencyNs() {
    return options.latency().isNone() ? 0 : options.latency().drawNs(latencies);
  }

  public boolean losesFrame(int source, int target, long nowNs) {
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
  public long delayNs() {
    return options.reordering() > 0 && delays.nextDouble() < options.reordering()
        ? VirtualTime.nanos(options.reorderingSeconds() * delays.nextDouble())
        : 0;
  }

  /** Returns whether all frames of a push arrive, or are lost, together. */
  public boolean keepsFramesTogether() {
    return options.frameLoss() == 0 && options.reordering() == 0 && partitions.isEmpty();
  }

  /** Returns whether there are neither faults nor latency. */
  public boolean isHarmless() {
    return loss == 0
        && options.duplication() == 0
        && options.latency().isNone()
        && keepsFramesTogether();
  }
}
