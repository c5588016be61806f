package dev.starling.run;

import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import java.util.List;

/**
 * Decides from a validation curve when training at the full learning rate no longer pays. The
 * window and the anneal are shares of the training so far, and the required gain is in proportion
 * to the window's cost, so one rule suits runs of any length. The rule ignores the number of
 * learners, who lower the loss further in the same steps.
 *
 * <p>There is a plateau if the last third of the updates has lowered the best loss by less than 0.3
 * % per epoch, plus 0.00005, and the trend of the losses agrees. An epoch is the steps that one
 * learner would need for all training rows, and at least 200. The decision needs 200 steps, and
 * three validations in that third.
 *
 * @param stepsPerEpoch the steps that one learner would need for the whole training set
 */
public record PlateauRule(double stepsPerEpoch, int stepsPerUpdate) {
  private static final int MIN_STEPS = 200;

  /** The last share of the updates, over which the gain is measured. */
  private static final double WINDOW = 1.0 / 3;

  /** The last share of the updates, to which the trend is fitted. */
  private static final double TREND_WINDOW = 0.75;

  /**
   * The share of the loss that the trend may gain beyond the required gain. A curve that has just
   * levelled off is steeper over the trend's longer window than at its end.
   */
  private static final double TREND_ALLOWANCE = 0.01;

  /** Fewer validations in the window can all miss the best loss by chance. */
  private static final int MIN_VALIDATIONS = 3;

  /** The share of the loss that an epoch must gain. An epoch has at least {@link #MIN_STEPS}. */
  private static final double MIN_GAIN_PER_EPOCH = 0.003;

  /** On separable classes the loss falls by a constant share forever. In the unit of the loss. */
  private static final double MIN_ABSOLUTE_GAIN = 5e-5;

  /** The validations on each side of the best one that show the level of the loss there. */
  private static final int NEIGHBOURS = 2;

  /** The length of the anneal, divided by the updates before it. */
  private static final double ANNEAL_SHARE = 0.5;

  /**
   * Returns the anneal that should start now, or {@link Anneal#NONE} while the loss still falls.
   *
   * @param curve finite losses, oldest first; not empty
   * @param nowUpdates mean updates per learner, which have advanced during the last validation
   */
  public Anneal annealAfter(List<ValidationPoint> curve, long nowUpdates) {
    long updates = curve.getLast().updates();
    long steps = updates * stepsPerUpdate;
    double windowStart = (1 - WINDOW) * updates;
    double epochs = WINDOW * steps / Math.max(MIN_STEPS, stepsPerEpoch);
    double before = lowestLossUpTo(curve, windowStart);
    double factor = 1 + MIN_GAIN_PER_EPOCH * epochs;
    // The loss of a custom task may be negative.
    double required = Math.min(before / factor, before * factor) - MIN_ABSOLUTE_GAIN;
    if (steps < MIN_STEPS
        || curve.stream().filter(point -> point.updates() > windowStart).count() < MIN_VALIDATIONS
        || lowestLossUpTo(curve, (double) updates) < required
        || before + TREND_ALLOWANCE * Math.abs(before) - gainOfTrend(curve, updates) < required) {
      return Anneal.NONE;
    }
    return new Anneal(nowUpdates, nowUpdates + (long) Math.ceil(ANNEAL_SHARE * updates));
  }

  /**
   * Returns whether the last model should replace the one with the lowest validation loss. At a
   * high learning rate the loss scatters, so the lowest of many is partly luck that fresh rows do
   * not repeat. The annealed model therefore has to reach only the running median at that point.
   *
   * @param curve oldest first; contains {@code lowest}, unless that is absent
   * @param anneal the one that the learner has followed, if any
   */
  boolean prefersLast(
      List<ValidationPoint> curve, ValidationPoint lowest, ValidationPoint last, Anneal anneal) {
    // The loss of the initial model owes nothing to noisy steps.
    if (!anneal.isPresent() || lowest.updates() == 0) {
      return false;
    }
    int at = curve.indexOf(lowest);
    double[] near =
        curve
            .subList(Math.max(0, at - NEIGHBOURS), Math.min(curve.size(), at + NEIGHBOURS + 1))
            .stream()
            .mapToDouble(ValidationPoint::loss)
            .sorted()
            .toArray();
    return last.loss() <= near[(near.length - 1) / 2];
  }

  /**
   * Returns the fall over the window of a least-squares line through the recent losses, against the
   * logarithm of the updates. One lucky validation can stay the best for a whole window while the
   * loss still falls, but it hardly tilts the line.
   */
  private static double gainOfTrend(List<ValidationPoint> curve, long updates) {
    List<ValidationPoint> recent =
        curve.stream().filter(point -> point.updates() > (1 - TREND_WINDOW) * updates).toList();
    double meanLog =
        recent.stream()
            .mapToDouble(point -> StrictMath.log((double) point.updates()))
            .average()
            .orElse(0);
    double products = 0;
    double squares = 0;
    for (ValidationPoint point : recent) {
      double x = StrictMath.log((double) point.updates()) - meanLog;
      products += x * (point.loss() - recent.get(0).loss());
      squares += x * x;
    }
    return squares > 0 ? products / squares * StrictMath.log(1 - WINDOW) : 0;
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
