package dev.starling.run;

import dev.starling.algorithm.Setting;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.privacy.PrivacyBudget;
import dev.starling.privacy.RdpAccountant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Settings of DP-SGD, one for each key of the section {@code privacy}.
 *
 * @param epsilon each learner's budget in this run; 0 turns DP-SGD off
 * @param samplingRate the rate of Poisson sampling, unless {@link #samplingRate(int, int)} bounds
 *     it
 * @param parameterNoise see {@link #limit}; 0 for no limit
 */
public record PrivacySettings(
    double epsilon, double delta, double clipNorm, double samplingRate, double parameterNoise) {
  /** No DP-SGD. */
  public static final PrivacySettings OFF = new PrivacySettings(0, 1e-5, 1, 0, 0);

  /** Beyond this batch size the noise is small against the sum, and more rows only cost time. */
  private static final double MAX_SAMPLED_ROWS = 4_096;

  /** The root mean square of a cosine schedule that starts at 1. */
  private static final double COSINE_RMS = Math.sqrt(3.0 / 8);

  public PrivacySettings {
    Keys.DP_EPSILON.require(epsilon);
    Keys.DP_DELTA.require(delta);
    Keys.DP_CLIP_NORM.require(clipNorm);
    Keys.DP_SAMPLING_RATE.require(samplingRate);
    Keys.DP_PARAMETER_NOISE.require(parameterNoise);
  }

  public boolean isEnabled() {
    return epsilon > 0;
  }

  /**
   * Returns a warning if δ is at least 1 / rows. The definition then allows a mechanism to publish
   * whole rows (Dwork and Roth 2014, section 2.3). The text does not state the number of rows.
   */
  public Optional<String> weakDeltaWarning(long rows) {
    return isEnabled() && delta * rows >= 1
        ? Optional.of(
            "δ = %s is not below 1 / rows, so the guarantee allows whole rows to be revealed: lower --dp-delta"
                .formatted(Setting.format(delta)))
        : Optional.empty();
  }

  /** Returns the budget. Requires {@link #isEnabled}. */
  public PrivacyBudget budget() {
    return new PrivacyBudget(epsilon, delta);
  }

  /**
   * Returns σ₁, the noise multiplier of a single full-batch step that spends the whole budget. T
   * steps at the sampling rate q need about σ₁·q·√T, as long as that is above 2.
   */
  public static double singleStepNoise(PrivacyBudget budget) {
    return RdpAccountant.calibrate(budget, 1, 1).noiseMultiplier();
  }

  /**
   * Returns the sampling rate of a learner, at which a batch is expected to have {@code batch} rows
   * or more.
   */
  public double samplingRate(int rows, int batch) {
    double wanted = Math.min(samplingRate, MAX_SAMPLED_ROWS / rows);
    return Math.min(1, Math.max(wanted, (double) batch / rows));
  }

  /**
   * Lowers the learning rate until the noise of a whole run, summed in one parameter of the mean
   * model, has a deviation of at most {@link #parameterNoise}. Under SGD and the pooled objective
   * that deviation is
   *
   * <pre>  rms(η)·T·σ₁·C / (m̄·√n)</pre>
   *
   * <p>for n learners with m̄ rows on average, T steps each, and the clip norm C. Small tables thus
   * get short steps, which regularizes them as early stopping would.
   */
  OptimizerSettings limit(RunDescription run, double meanRows) {
    OptimizerSettings optimizer = run.steps().optimizer();
    if (!isEnabled() || parameterNoise == 0 || meanRows == 0) {
      return optimizer;
    }
    // A run among sites also has slots for sites that may never join.
    int learners = run.data().isAtSites() ? run.data().placement().shares().size() : run.learners();
    StepSchedule schedule = optimizer.schedule();
    double rms = schedule.shape().isCosine() ? COSINE_RMS : 1;
    double noisePerRate =
        rms
            * run.stepsPerLearner()
            * singleStepNoise(budget())
            * clipNorm
            / (meanRows * Math.sqrt(learners));
    return optimizer.withSchedule(
        schedule.withInitialRate(Math.min(schedule.initialRate(), parameterNoise / noisePerRate)));
  }

  /** Rejects what DP-SGD cannot protect, or cannot plan for. */
  void requireFits(
      RunDescription.Data data, String model, RunDescription.Limits limits, int stages) {
    if (!isEnabled()) {
      return;
    }
    if (Stream.of("class:", "dl4j:", "python:", "lenet").anyMatch(model::startsWith)) {
      throw refused("needs a built-in dense model: linear, logistic, softmax or mlp, not " + model);
    }
    if (stages > 1) {
      throw refused("needs run.stages = 1, because stages exchange activations without noise");
    }
    if (limits.updates() == 0) {
      throw refused(
          "needs run.updates above 0, because the noise follows from the number of steps");
    }
    if (data.areClassesBalanced()) {
      throw refused(
          "needs data.class-weights = none, because balanced weights count the classes without noise");
    }
  }

  static IllegalArgumentException refused(String reason) {
    return new IllegalArgumentException("privacy.epsilon (--dp-epsilon) " + reason);
  }
}
