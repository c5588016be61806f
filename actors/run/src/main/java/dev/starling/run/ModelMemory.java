package dev.starling.run;

import com.sun.management.OperatingSystemMXBean;
import dev.starling.algorithm.PrimalAveraging;
import dev.starling.data.HeapFullException;
import dev.starling.data.ShareableText;
import dev.starling.learning.settings.OptimizerSettings;
import java.lang.management.ManagementFactory;

/**
 * Refuses models that cannot fit, before they are allocated. Off-heap memory has no limit of its
 * own, so the kernel would end the process without a message. The need is a lower bound: gossip
 * adds buffers that depend on the algorithm. Stateless.
 */
final class ModelMemory {
  private static final long MEGABYTE = 1 << 20;

  /** An allowance for a lane's gradient, its exchange buffers and a copy for a checkpoint. */
  private static final int LANE_VECTORS = 4;

  private ModelMemory() {}

  /** Estimates the memory of a learner that has a lane to itself. */
  static long bytesWithLane(RunDescription run, int parameters) {
    return (long) parameters * Float.BYTES * (vectors(run) + LANE_VECTORS);
  }

  /** Returns the physical memory, or the container's limit. */
  static long machineBytes() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
        ? system.getTotalMemorySize()
        : Long.MAX_VALUE;
  }

  /**
   * @param parameters of the whole model
   * @param parametersOfLearner fewer than {@code parameters} if a learner holds a pipeline stage
   * @param learners the number of learners in this process
   * @throws IllegalArgumentException with the model's name and the need
   */
  static void require(
      RunDescription run,
      int parameters,
      long parametersOfLearner,
      int learners,
      long machineBytes) {
    long learnerBytes = parametersOfLearner * Float.BYTES;
    long bytes = learnerBytes * (1 + (long) learners * vectors(run));
    if (bytes > machineBytes) {
      String need =
          " has %,d parameters, and %,d of its learners need at least %,d MB off the heap, but this"
              + " machine has %,d MB: use fewer learners, a smaller model, or more machines";
      long[] numbers = {parameters, learners, bytes / MEGABYTE, machineBytes / MEGABYTE};
      throw ShareableText.attach(
          new IllegalArgumentException(
              "model "
                  + run.model()
                  + need.formatted(numbers[0], numbers[1], numbers[2], numbers[3])),
          "the model" + need,
          numbers);
    }
    if (!HeapFullException.fits(learnerBytes)) {
      String part = run.isStaged() ? "a stage of it" : "it";
      throw ShareableText.attach(
          HeapFullException.of(
              "model %s has %,d parameters, and saving %s".formatted(run.model(), parameters, part),
              learnerBytes,
              null),
          "saving %s takes %%,d MB of memory, more than the Java heap allows: increase the heap with STARLING_JAVA_OPTS=-Xmx%%dm"
              .formatted(run.isStaged() ? "a stage of the model" : "the model"),
          1 + learnerBytes / MEGABYTE,
          HeapFullException.suggestedMegabytes(learnerBytes));
    }
  }

  /** Returns the number of vectors of a learner: θ, the optimizer's state, and any anchor. */
  private static int vectors(RunDescription run) {
    if (run.gossip().algorithm().isPrimal() && PrimalAveraging.hasGain(run.gossip().algorithm())) {
      return vectors(run.steps().optimizer()) + PrimalAveraging.VECTORS;
    }
    // An anchor owns its model and the pending steps.
    return vectors(run.steps().optimizer()) + (run.gossip().algorithm().isAnchored() ? 2 : 0);
  }

  private static int vectors(OptimizerSettings optimizer) {
    if (optimizer.rule() == OptimizerSettings.Rule.ADAM || optimizer.rule().isTorch()) {
      return 3;
    }
    return optimizer.momentum() > 0 ? 2 : 1;
  }
}
