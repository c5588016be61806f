package dev.starling.summary;

import dev.starling.measure.LearnerScore;
import dev.starling.measure.Spread;
import java.util.List;

/**
 * Test accuracy over learners, each evaluated with its own model.
 *
 * @param mean null in the summaries of releases up to 0.7.0
 * @param worstSecondsTo80 run time at which the worst learner first reached 0.80 validation
 *     accuracy; null if it never did
 */
public record AccuracySummary(
    double min, double median, double max, Double mean, Double worstSecondsTo80) {
  /** Checks that min, median and max are in order. */
  public AccuracySummary {
    new Spread(min, median, max);
    worstSecondsTo80 = Finite.orNull(worstSecondsTo80);
  }

  /** Returns the section, or null if no learner has an accuracy. */
  public static AccuracySummary of(List<LearnerScore> scores, Double worstSecondsTo80) {
    Spread spread = Spread.of(scores, LearnerScore::accuracy);
    double mean = Spread.mean(scores, LearnerScore::accuracy);
    return spread == null
        ? null
        : new AccuracySummary(spread.min(), spread.median(), spread.max(), mean, worstSecondsTo80);
  }

  public Spread spread() {
    return new Spread(min, median, max);
  }
}
