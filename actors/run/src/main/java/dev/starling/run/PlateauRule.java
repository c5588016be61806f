package dev.starling.run;

import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import java.util.List;

/**
 * Decides from a validation curve when training at the full learning rate no longer pays. The
 * window and the anneal are shares of the training so far, so one rule suits runs of any length.
 * Stateless.
 */
final class PlateauRule {

  private static final int MIN_STEPS = 200;

  /** The last share of the updates, which must lower the best loss by {@link #MIN_GAIN} of it. */
  private static final double WINDOW = 1.0 / 3;

  private static final double MIN_GAIN = 0.005;

  /**
   * On separable classes the loss falls by a constant share forever. In nats, or variances of the
   * target.
   */
  private static final double MIN_ABSOLUTE_GAIN = 5e-5;

  /** The length of the anneal, divided by the updates before it. */
  private static final double ANNEAL_SHARE = 1.0 / 3;

  private PlateauRule() {}

  /**
   * Returns the anneal that should start now, or {@link Anneal#NONE} while the loss still falls.
   *
   * @param curve finite losses, oldest first; not empty
   * @param nowUpdates mean updates per learner, which have advanced during the last validation
   */
  static Anneal annealAfter(List<ValidationPoint> curve, long nowUpdates, int stepsPerUpdate) {
    long updates = curve.get(curve.size() - 1).updates();
    double before = lowestLossUpTo(curve, (1 - WINDOW) * updates);
    if (updates * stepsPerUpdate < MIN_STEPS
        || lowestLossUpTo(curve, (double) updates) < (1 - MIN_GAIN) * before - MIN_ABSOLUTE_GAIN) {
      return Anneal.NONE;
    }
    return new Anneal(nowUpdates, nowUpdates + (long) Math.ceil(ANNEAL_SHARE * updates));
  }

  /** Leaves out the initial model: training first raises the loss of a model that was annealed. */
  private static double lowestLossUpTo(List<ValidationPoint> curve, double updates) {
    return curve.stream()
        .filter(point -> point.updates() > 0 && point.updates() <= updates)
        .mapToDouble(ValidationPoint::loss)
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }
}
