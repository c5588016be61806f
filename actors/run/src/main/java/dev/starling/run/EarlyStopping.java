package dev.starling.run;

import java.util.Optional;

/**
 * Ends a run by what an evaluation says of its worst learner: it is as accurate as was asked for,
 * or its loss on the validation part has not fallen for too many evaluations in a row. Used by one
 * thread.
 */
public final class EarlyStopping {
  private final double accuracy;
  private final int patience;
  private double lowestLoss = Double.POSITIVE_INFINITY;
  private int inVain;

  /** Why a run ends early. */
  public enum Cause {
    ACCURACY,
    PATIENCE
  }

  public EarlyStopping(RunDescription.Limits limits) {
    accuracy = limits.untilAccuracy();
    patience = limits.patience();
  }

  /**
   * Hears of an evaluation.
   *
   * @param worstAccuracy from 0 to 1; NaN when nobody was evaluated, or where there are no classes
   * @param worstLoss NaN when nobody was evaluated, which counts for nothing
   */
  public Optional<Cause> after(double worstAccuracy, double worstLoss) {
    if (accuracy > 0 && worstAccuracy >= accuracy) {
      return Optional.of(Cause.ACCURACY);
    }
    if (patience == 0 || Double.isNaN(worstLoss)) {
      return Optional.empty();
    }
    inVain = worstLoss < lowestLoss ? 0 : inVain + 1;
    lowestLoss = Math.min(lowestLoss, worstLoss);
    return inVain >= patience ? Optional.of(Cause.PATIENCE) : Optional.empty();
  }
}
