package dev.starling.config;

import static dev.starling.keys.Keys.BATCH;
import static dev.starling.keys.Keys.DP_DELTA;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.DP_PARAMETER_NOISE;
import static dev.starling.keys.Keys.DP_SAMPLING_RATE;
import static dev.starling.keys.Keys.MODEL;
import static dev.starling.keys.Keys.OPTIMIZER;
import static dev.starling.keys.Keys.STEP_SIZE;
import static dev.starling.keys.Keys.TAU;
import static dev.starling.keys.Keys.UPDATES;

import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.privacy.PrivacyBudget;
import dev.starling.run.PrivacySettings;
import java.util.List;

/**
 * The rules of DP-SGD, which follow from the budget and never from the rows. The constants were
 * chosen on scikit-learn's small tables and on a survey of schools, with features scaled to [−1,
 * 1].
 */
final class PrivacyRules {
  static final List<Rule<?>> RULES =
      List.of(
          Rule.of(DP_SAMPLING_RATE, PrivacyRules::samplingRate)
              .reads(DP_EPSILON, DP_DELTA, UPDATES, TAU, BATCH),
          Rule.of(DP_PARAMETER_NOISE, PrivacyRules::parameterNoise)
              .reads(DP_EPSILON, MODEL, OPTIMIZER, STEP_SIZE));

  /** Steps at σ₁ = 1. A larger budget bears more steps; ε = 1 at δ = 1e-4 gets 200. */
  private static final double STEPS_AT_UNIT_NOISE = 700;

  private static final long MIN_STEPS = 50;
  private static final long MAX_STEPS = 2_000;

  /** From this noise multiplier on, Poisson sampling needs hardly more noise than full batches. */
  private static final double WANTED_NOISE_MULTIPLIER = 4;

  private static final Choice<Double> UNUSED = Choice.of(0.0, "the run does not use DP-SGD");

  private PrivacyRules() {}

  /** Returns whether the run uses DP-SGD with plain SGD steps, for which the defaults are made. */
  static boolean choosesSteps(Inputs in) {
    return in.get(DP_EPSILON) > 0 && in.is(OPTIMIZER, "sgd");
  }

  /** Only a linear classifier has a loss that stays flat and convex under long, noisy steps. */
  static double defaultRate(String model) {
    return model.equals("logistic") || model.equals("softmax") ? 0.5 : 0.2;
  }

  static Choice<Long> updates(Inputs in) {
    long steps = Math.round(STEPS_AT_UNIT_NOISE / singleStepNoise(in) / 10) * 10;
    return Choice.of(
        Math.max(1, Math.max(MIN_STEPS, Math.min(MAX_STEPS, steps)) / in.get(TAU)),
        "the steps that the privacy budget bears");
  }

  private static Choice<Double> samplingRate(Inputs in) {
    if (in.get(DP_EPSILON) == 0) {
      return UNUSED;
    }
    if (in.stated(BATCH).isPresent()) {
      return Choice.of(0.0, "steps.batch sets the expected rows of a batch");
    }
    double steps = (double) in.get(UPDATES) * in.get(TAU);
    double rate = WANTED_NOISE_MULTIPLIER / (singleStepNoise(in) * Math.sqrt(steps));
    return Choice.of(StepRules.rounded(Math.min(1, rate)), "gives a noise multiplier of about 4");
  }

  private static Choice<Double> parameterNoise(Inputs in) {
    if (choosesSteps(in)) {
      // Where the limit lowers the rate, a fixed limit would leave steps.size without effect.
      double factor = in.get(STEP_SIZE) / defaultRate(in.get(MODEL));
      return Choice.of(
          factor * (in.is(MODEL, "linear") ? 0.07 : 0.2),
          "the default of DP-SGD for "
              + in.get(MODEL)
              + (factor == 1 ? "" : ", in proportion to steps.size"));
    }
    return in.get(DP_EPSILON) == 0
        ? UNUSED
        : Choice.of(0.0, "no limit, since the optimizer is not sgd");
  }

  private static double singleStepNoise(Inputs in) {
    PrivacyBudget budget = new PrivacyBudget(in.get(DP_EPSILON), in.get(DP_DELTA));
    return in.checked(DP_EPSILON, () -> PrivacySettings.singleStepNoise(budget));
  }
}
