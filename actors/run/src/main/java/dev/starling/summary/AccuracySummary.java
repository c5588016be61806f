package dev.starling.summary;

/**
 * Test accuracy over learners, each evaluated with its own model.
 *
 * @param worstSecondsTo80 run time at which the worst learner first reached 0.80 validation
 *     accuracy; null if it never did
 */
public record AccuracySummary(double min, double median, double max, Double worstSecondsTo80) {
  /** Checks that min, median and max are in order. */
  public AccuracySummary {
    new Spread(min, median, max);
    worstSecondsTo80 = Finite.orNull(worstSecondsTo80);
  }

  /** Returns the section, or null if {@code spread} is null because no learner has an accuracy. */
  public static AccuracySummary of(Spread spread, Double worstSecondsTo80) {
    return spread == null
        ? null
        : new AccuracySummary(spread.min(), spread.median(), spread.max(), worstSecondsTo80);
  }

  public Spread spread() {
    return new Spread(min, median, max);
  }
}
