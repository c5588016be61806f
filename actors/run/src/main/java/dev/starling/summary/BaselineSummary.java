package dev.starling.summary;

import dev.starling.baseline.BaselineScore;
import dev.starling.baseline.Baselines;
import dev.starling.model.Evaluation;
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

  /** Creates baselines without validation scores. */
  public BaselineSummary(Double centralised, Spread isolated, String measure) {
    this(centralised, isolated, measure, null, null);
  }

  /** Returns accuracies if the baselines have them, otherwise losses; null without baselines. */
  public static BaselineSummary of(Baselines bounds) {
    if (bounds == null) {
      return null;
    }
    boolean accuracy = !Double.isNaN(bounds.centralised().test().accuracy());
    ToDoubleFunction<Evaluation> figure = accuracy ? Evaluation::accuracy : Evaluation::loss;
    return of(
            accuracy,
            figure.applyAsDouble(bounds.centralised().test()),
            Spread.of(
                bounds.isolated().stream().map(BaselineScore::test).mapToDouble(figure).toArray()))
        .withValidation(
            figure.applyAsDouble(bounds.centralised().validation()),
            Spread.of(
                bounds.isolated().stream()
                    .map(BaselineScore::validation)
                    .mapToDouble(figure)
                    .toArray()))
        .after(bounds.shortenedTo() == 0 ? null : bounds.shortenedTo());
  }

  private BaselineSummary after(Long updates) {
    return new BaselineSummary(centralised, isolated, measure, validation, updates);
  }

  /** Returns a copy with the scores on the validation set. */
  public BaselineSummary withValidation(Double ofCentralised, Spread ofIsolated) {
    return new BaselineSummary(
        centralised, isolated, measure, new Validation(ofCentralised, ofIsolated), shortenedTo);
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
