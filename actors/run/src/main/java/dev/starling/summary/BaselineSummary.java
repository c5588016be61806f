package dev.starling.summary;

import dev.starling.baseline.BaselineScore;
import dev.starling.baseline.Baselines;
import java.util.function.ToDoubleFunction;

/**
 * The baselines of a run: test accuracy, or test loss if there is no accuracy.
 *
 * @param centralised centralised SGD on the pooled data, with the same number of sample gradients
 * @param isolated local-only training with the same learners, seeds and batches
 * @param measure {@code accuracy} or {@code loss}; null means the same measure as the run itself
 */
public record BaselineSummary(Double centralised, Spread isolated, String measure) {
  private static final String ACCURACY = "accuracy";

  public BaselineSummary {
    centralised = Finite.orNull(centralised);
  }

  /** Returns accuracies if the baselines have them, otherwise losses; null without baselines. */
  public static BaselineSummary of(Baselines bounds) {
    if (bounds == null) {
      return null;
    }
    boolean accuracy = !Double.isNaN(bounds.centralised().test().accuracy());
    ToDoubleFunction<BaselineScore> figure =
        accuracy ? score -> score.test().accuracy() : score -> score.test().loss();
    return of(
        accuracy,
        figure.applyAsDouble(bounds.centralised()),
        Spread.of(bounds.isolated().stream().mapToDouble(figure).toArray()));
  }

  public static BaselineSummary of(boolean accuracy, Double centralised, Spread isolated) {
    return new BaselineSummary(centralised, isolated, accuracy ? ACCURACY : "loss");
  }

  /**
   * Returns whether the baselines are accuracies. The run alone cannot decide this: it has no
   * accuracy if all its learners diverged.
   *
   * @param ofRun the run's accuracy; null if it has none
   */
  public boolean areAccuracies(AccuracySummary ofRun) {
    return measure == null ? ofRun != null : measure.equals(ACCURACY);
  }
}
