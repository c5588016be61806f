package dev.starling.config;

import static dev.starling.keys.Keys.ALGORITHM;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.MODEL;
import static dev.starling.keys.Keys.MOMENTUM;
import static dev.starling.keys.Keys.OPTIMIZER;
import static dev.starling.keys.Keys.PATIENCE;
import static dev.starling.keys.Keys.UNTIL;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.keys.Key;
import dev.starling.model.ModelTraits;

/**
 * The defaults that train a new linear model among sites to its optimum, without validation rows.
 *
 * <p>The loss is flat along rare categories, correlated columns and nearly separable classes. Along
 * a direction of curvature μ, gradient descent needs its learning rates to add up to several times
 * 1/μ. The general default for a table, 1,000 steps of SGD from 0.03, adds up to 15, and so hardly
 * fits a category that has less than a tenth of the rows.
 */
final class LinearSiteRules {
  /** The keys that {@link #applies} reads. */
  static final Key<?>[] KEYS = {MODEL, ALGORITHM, PATIENCE, UNTIL, DP_EPSILON};

  private static final int ROWS_PER_UPDATE = 10;

  /** Half a minute at the sites' pace. */
  private static final long MAX_UPDATES = 3000;

  /** The most by which momentum may lengthen the steps, which is 1/(1 − β) at β = 0.9. */
  private static final double MAX_MOMENTUM_GAIN = 10;

  private LinearSiteRules() {}

  /**
   * Returns whether the run gets these defaults. Their long steps oscillate with an anchor, and
   * would undo a start model. Under label skew they give a good model only once the rate has
   * decayed to 0, which early stopping does not wait for.
   */
  static boolean applies(Inputs in) {
    return in.sites()
            .filter(survey -> !survey.hasStartModel() && !survey.hasConstantRate())
            .isPresent()
        && ModelTraits.of(in.get(MODEL)) == ModelTraits.LINEAR
        && in.get(DP_EPSILON) == 0
        && in.algorithm().name().equals(AlgorithmSettings.GOSSIP.name())
        && in.is(PATIENCE, 0)
        && in.is(UNTIL, "");
  }

  /**
   * The flattest direction has the curvature of the L2 penalty 1/n, so more rows need more steps.
   */
  static Choice<Long> updates(Inputs in, long minUpdates) {
    long rows = in.sites().orElseThrow().rows();
    return Choice.of(
        Math.max(minUpdates, Math.min(MAX_UPDATES, rows / ROWS_PER_UPDATE)),
        "one per ten training rows of all sites, from 1,000 to 3,000");
  }

  /**
   * Adam scales each site's gradient to the same size, and so misses the pooled optimum if the
   * sites differ.
   */
  static Choice<String> optimizer() {
    return Choice.of("momentum", "finds the pooled optimum of a linear model among sites");
  }

  /** Returns whether these defaults apply, and the user has chosen no other optimizer. */
  static boolean choosesSteps(Inputs in) {
    return applies(in) && in.is(OPTIMIZER, optimizer().value());
  }

  /**
   * Returns 1/λ, for a bound λ on the curvature that holds however the columns are correlated. The
   * intercept, a standardized number and a one-hot category each add 1 to the mean of ‖x‖², and λ
   * is that mean for the squared loss, half of it for softmax, and a quarter for the logistic loss.
   * Momentum would be stable up to 3.8/λ, but sites with label skew then drift apart between two
   * pushes.
   */
  static Choice<Double> learningRate(Inputs in) {
    int columns = in.sites().orElseThrow().columns();
    double curvature =
        (columns + 1.0) / (in.is(MODEL, "logistic") ? 4 : in.is(MODEL, "softmax") ? 2 : 1);
    double share = Math.min(1, MAX_MOMENTUM_GAIN * (1 - in.get(MOMENTUM)));
    return Choice.of(
        StepRules.rounded(share / curvature),
        "from the largest curvature that the loss can have with " + columns + " columns");
  }
}
