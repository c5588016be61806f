package dev.starling.api;

import dev.starling.summary.RunSummary;
import dev.starling.summary.Spread;
import java.util.List;
import java.util.Objects;

/**
 * What came of a training.
 *
 * @param model of the learner in the middle
 * @param worstScore of the worst learner on test samples: the share that it has right, from 0 to 1,
 *     or R² for numbers, at most 1; NaN when it has none
 * @param medianScore of the learner in the middle
 * @param updates that the slowest learner has made
 * @param wasStopped whether it was ended before it was through
 * @param problems why models are of no use, or some of them, a line each; empty when all is well
 */
public record TrainingResult(
    TrainedModel model,
    double worstScore,
    double medianScore,
    long updates,
    boolean wasStopped,
    List<String> problems) {
  /** Checks that the model is there. */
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
            .map(problem -> problem.what() + ": " + problem.cause() + "; " + problem.remedy())
            .toList();
  }
}
