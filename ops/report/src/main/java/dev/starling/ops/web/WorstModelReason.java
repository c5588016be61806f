package dev.starling.ops.web;

import dev.starling.measure.WorstModel;
import dev.starling.summary.NumberFormats;
import java.util.Arrays;

/**
 * Explains in plain words why a learner has the worst model. Reports the first cause that applies:
 * divergence, chance, few updates, high staleness, or non-IID data. Stateless.
 */
final class WorstModelReason {
  /** A learner is slow if its update count is this fraction below the median. */
  private static final double SLOW = 0.2;

  /** A learner is stale if its staleness exceeds the mean by this factor. */
  private static final double STALE = 1.5;

  private WorstModelReason() {}

  /**
   * Returns the explanation as one clause.
   *
   * @param staleness by learner, in updates; NaN or absent if unknown
   * @param facts provides each learner's class counts, if known
   */
  static String of(WorstModel worst, double[] staleness, RunFacts facts) {
    if (worst.isDiverged()) {
      return "diverged: the learning rate is probably too high, and the model is unusable";
    }
    if (worst.isByChance()) {
      return "none stands out; " + within(worst);
    }
    String behind = behind(worst);
    if (worst.updates() < (1 - SLOW) * worst.medianUpdates()) {
      return "%s; slow: it has made %s updates, and the median learner %s"
          .formatted(
              behind,
              NumberFormats.count(worst.updates()),
              NumberFormats.count(Math.round(worst.medianUpdates())));
    }
    double own = worst.learner() < staleness.length ? staleness[worst.learner()] : Double.NaN;
    double mean = Arrays.stream(staleness).filter(Double::isFinite).average().orElse(Double.NaN);
    if (own > STALE * mean) {
      return "%s; stale: its staleness is %s updates, against a mean of %s"
          .formatted(behind, NumberFormats.compact(own), NumberFormats.compact(mean));
    }
    return behind + "; " + data(facts, worst.learner());
  }

  private static String within(WorstModel worst) {
    return worst.isOfClasses()
        ? "the worst is within %s points of the others, the sampling error for %s samples"
            .formatted(NumberFormats.percent(worst.chance()), NumberFormats.count(worst.samples()))
        : "the highest loss is within %s of the others"
            .formatted(NumberFormats.share(worst.chance()));
  }

  private static String behind(WorstModel worst) {
    return worst.isOfClasses()
        ? NumberFormats.percent(worst.behind()) + " points behind the others"
        : "its loss is %s above the others'".formatted(NumberFormats.share(worst.behind()));
  }

  private static String data(RunFacts facts, int learner) {
    String own = facts.dataOf(learner);
    if (own.isEmpty()) {
      return "neither slow nor stale";
    }
    return facts.hasUnusualData(learner)
        ? "its local data differ: " + own
        : "neither slow nor stale, and its class distribution is typical";
  }
}
