package dev.starling.summary;

import dev.starling.run.RunDescription;
import java.util.Optional;

/**
 * Stops a run when its worst learner reaches the target of {@code run.until}, or when that
 * learner's score of {@code run.monitor} has not improved for {@code patience} consecutive
 * evaluations. Not thread-safe.
 */
public final class EarlyStopping {
  private final RunDescription.Limits limits;
  private double lowestCost = Double.POSITIVE_INFINITY;
  private int evaluationsWithoutGain;

  public EarlyStopping(RunDescription.Limits limits) {
    this.limits = limits;
  }

  /**
   * Records the worst learner's scores, and returns the reason to stop, if there is one.
   *
   * @param targeted the score of {@code run.until}; NaN if no learner was evaluated
   * @param monitored the score of {@code run.monitor}; NaN does not count against the patience
   */
  public Optional<RunEnd> after(double targeted, double monitored) {
    if (limits.until().isMetBy(targeted)) {
      return Optional.of(RunEnd.ACCURACY);
    }
    int patience = limits.patience();
    if (patience == 0 || Double.isNaN(monitored)) {
      return Optional.empty();
    }
    double cost = limits.monitor().cost(monitored);
    evaluationsWithoutGain = cost < lowestCost ? 0 : evaluationsWithoutGain + 1;
    lowestCost = Math.min(lowestCost, cost);
    return evaluationsWithoutGain >= patience ? Optional.of(RunEnd.PATIENCE) : Optional.empty();
  }
}
