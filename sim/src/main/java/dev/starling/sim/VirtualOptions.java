package dev.starling.sim;

import dev.starling.check.Check;
import dev.starling.keys.Keys;
import dev.starling.run.ChurnOptions;
import dev.starling.run.NetworkOptions;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The simulator's settings beyond the run's description. Immutable.
 *
 * @param stepSeconds natural clocks only: mean computing time of a mini-batch at speed 1, above 0.
 *     With a paced clock, computing takes no time
 * @param stepJitter natural clocks only: the exponentially distributed fraction of that time, in
 *     [0, 1]. At 0, learners of equal speed run in unrealistic lockstep
 * @param evaluatedLearners the most learners that are evaluated for a metrics row, as a seeded
 *     sample; at least 1. The final scores cover all learners
 * @param bursts pauses of the learners' machines
 * @param machines on which the learners share cores and a link
 */
@RecordBuilder
public record VirtualOptions(
    double stepSeconds,
    double stepJitter,
    int evaluatedLearners,
    NetworkOptions network,
    ChurnOptions churn,
    Bursts bursts,
    MachineOptions machines)
    implements VirtualOptionsBuilder.With {
  /** One millisecond per mini-batch, a perfect network, and no churn. */
  public static final VirtualOptions DEFAULT =
      new VirtualOptions(
          0.001,
          0.1,
          100,
          NetworkOptions.PERFECT,
          ChurnOptions.NONE,
          Bursts.NONE,
          MachineOptions.NONE);

  public VirtualOptions {
    Keys.STEP_TIME.require(stepSeconds);
    Keys.STEP_JITTER.require(stepJitter);
    if (machines.count() > 0 && network != null && network.bytesPerSecond() > 0) {
      throw new IllegalArgumentException(
          "network.bandwidth gives each learner a link of its own; with machines.count, use machines.bandwidth instead");
    }
    Keys.EVALUATED_LEARNERS.require(evaluatedLearners);
    Check.argument(network != null && churn != null, "network and churn must be given");
  }
}
