package dev.starling.api;

import dev.starling.measure.Spread;
import dev.starling.summary.RunSummary;
import java.util.List;
import java.util.Objects;

/**
 * The outcome of a training.
 *
 * @param model the saved model: the best validated one under {@code run.keep-best}, else the median
 *     learner's
 * @param worstScore test score of the worst learner: accuracy from 0 to 1, or R² (at most 1) for
 *     regression; NaN if there is no score
 * @param medianScore test score of the median learner
 * @param updates update count of the slowest learner
 * @param wasStopped whether the training was stopped before it finished
 * @param problems reasons why some or all models are unusable, one line each; empty if there are
 *     none
 */
public record TrainingResult(
    TrainedModel model,
    double worstScore,
    double medianScore,
    long updates,
    boolean wasStopped,
    List<String> problems) {
  /** Rejects a null model and copies {@code problems}. */
  public TrainingResult {
    Objects.requireNonNull(model, "model");
    problems = List.copyOf(problems);
  }

  static TrainingResult of(TrainedModel model, RunSummary summary) {
    Spread score =
        summary.accuracy() == null
            ? summary.r2()
            : new Spread(
                summary.accuracy().min(), summary.accuracy().median(), summary.accuracy().max());
    return new TrainingResult(
        model,
        score == null ? Double.NaN : score.min(),
        score == null ? Double.NaN : score.median(),
        summary.run().updatesPerLearner(),
        summary.run().exit().equals("interrupted"),
        problems(summary));
  }

  static List<String> problems(RunSummary summary) {
    return summary.problems() == null
        ? List.of()
        : summary.problems().stream()
            .map(problem -> problem.what() + ": " + problem.cause() + "; try " + problem.remedy())
            .toList();
  }
}
