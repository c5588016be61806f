package dev.starling.summary;

import dev.starling.baseline.BaselineScore;
import dev.starling.baseline.Baselines;
import dev.starling.measure.Spread;
import dev.starling.model.Evaluation;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The baselines of a run: test accuracy, or test loss if there is no accuracy.
 *
 * @param centralised centralised SGD on the pooled data, with the same number of sample gradients
 * @param isolated local-only training with the same learners, seeds and batches
 * @param measure {@code accuracy} or {@code loss}; null means the same measure as the run itself
 * @param validation null in the summaries of earlier versions
 * @param shortenedTo see {@link Baselines#shortenedTo}; null in place of 0
 */
public record BaselineSummary(
    Double centralised, Spread isolated, String measure, Validation validation, Long shortenedTo) {

  /** Scores of the baselines on the validation set, to compare with the learning curves. */
  public record Validation(Double centralised, Spread isolated) {
    public Validation {
      centralised = Finite.orNull(centralised);
    }
  }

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
    ToDoubleFunction<Evaluation> figure = accuracy ? Evaluation::accuracy : Evaluation::loss;
    List<BaselineScore> isolated = bounds.isolated();
    return new BaselineSummary(
        figure.applyAsDouble(bounds.centralised().test()),
        Spread.of(isolated.stream().map(BaselineScore::test).mapToDouble(figure).toArray()),
        accuracy ? ACCURACY : "loss",
        new Validation(
            figure.applyAsDouble(bounds.centralised().validation()),
            Spread.of(
                isolated.stream().map(BaselineScore::validation).mapToDouble(figure).toArray())),
        bounds.shortenedTo() == 0 ? null : bounds.shortenedTo());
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
