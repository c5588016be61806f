package dev.starling.summary;

import dev.starling.run.RunDescription;
import java.util.Optional;

/**
 * Stops a run when its worst learner reaches the target accuracy, or when that learner's validation
 * loss has not improved for {@code patience} consecutive evaluations. Not thread-safe.
 */
public final class EarlyStopping {
  private final double accuracy;
  private final int patience;
  private double lowestLoss = Double.POSITIVE_INFINITY;
  private int evaluationsWithoutGain;

  public EarlyStopping(RunDescription.Limits limits) {
    accuracy = limits.untilAccuracy();
    patience = limits.patience();
  }

  /**
   * Records an evaluation, and returns the reason to stop, if there is one.
   *
   * @param worstAccuracy in [0, 1]; NaN for regression, or if no learner was evaluated
   * @param worstLoss NaN if no learner was evaluated, which does not count against the patience
   */
  public Optional<RunEnd> after(double worstAccuracy, double worstLoss) {
    if (accuracy > 0 && worstAccuracy >= accuracy) {
      return Optional.of(RunEnd.ACCURACY);
    }
    if (patience == 0 || Double.isNaN(worstLoss)) {
      return Optional.empty();
    }
    evaluationsWithoutGain = worstLoss < lowestLoss ? 0 : evaluationsWithoutGain + 1;
    lowestLoss = Math.min(lowestLoss, worstLoss);
    return evaluationsWithoutGain >= patience ? Optional.of(RunEnd.PATIENCE) : Optional.empty();
  }
}
