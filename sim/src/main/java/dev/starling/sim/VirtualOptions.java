package dev.starling.sim;

import dev.starling.keys.Keys;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * What virtual time needs to know beside the run's description. Immutable.
 *
 * @param stepSeconds natural clocks only: mean computing time of one mini-batch of a learner of
 *     speed 1; above 0. A paced clock has its own time and computing takes none
 * @param stepJitter natural clocks only: share of that time that is exponential and not fixed, in
 *     [0, 1]. At 0 learners of one speed go in step, which no real ones do
 * @param evaluatedLearners at most so many learners, drawn by the seed, are scored for a row of
 *     metrics; at least 1. The final scores are of all learners
 * @param network between the learners
 * @param churn of the learners
 * @param bursts in which their machines run
 */
@RecordBuilder
public record VirtualOptions(
    double stepSeconds,
    double stepJitter,
    int evaluatedLearners,
    NetworkOptions network,
    ChurnOptions churn,
    Bursts bursts)
    implements VirtualOptionsBuilder.With {
  /** Milliseconds per mini-batch, a perfect network, and nobody leaves. */
  public static final VirtualOptions DEFAULT =
      new VirtualOptions(0.001, 0.1, 100, NetworkOptions.PERFECT, ChurnOptions.NONE, Bursts.NONE);

  /** Checks every option. */
  public VirtualOptions {
    Keys.STEP_TIME.require(stepSeconds);
    Keys.STEP_JITTER.require(stepJitter);
    Keys.EVALUATED_LEARNERS.require(evaluatedLearners);
    if (network == null || churn == null) {
      throw new IllegalArgumentException("network and churn must be given");
    }
  }

  public VirtualOptions withStepTime(double seconds, double jitter) {
    return withStepSeconds(seconds).withStepJitter(jitter);
  }
}
