package dev.starling.ops.results;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.results.LearningCurve.Point;
import dev.starling.summary.Spread;
import dev.starling.summary.ValidationSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Derives the {@link LearningCurve} of a run from its metrics. Stateless. */
final class RunCurve {
  /** Relative to the interval before it, a shorter last one has too few batches for a mean. */
  private static final double MIN_LAST_INTERVAL = 0.25;

  /** The origin of the saved model, if {@code run.keep-best} has not chosen it. */
  enum Saved {
    LAST("The saved model is from the end of the run."),
    EARLY_STOPPED("Early stopping restored each learner's best model."),
    START("The saved model is the start model, from before these updates.");

    private final String sentence;

    Saved(String sentence) {
      this.sentence = sentence;
    }
  }

  private RunCurve() {}

  /**
   * Returns the curve with its best point.
   *
   * @param chosen the choice of {@code run.keep-best}; null if there was none
   * @param isLastRowRestored whether the last row scores the best models instead of the last ones
   */
  static LearningCurve of(
      List<MetricsRow> rows, ValidationSummary chosen, Saved saved, boolean isLastRowRestored) {
    List<Point> training = new ArrayList<>();
    List<Point> validation = new ArrayList<>();
    double updatesBefore = 0;
    Spread lossBefore = null;
    double intervalBefore = 0;
    for (int i = 0; i < rows.size(); i++) {
      MetricsRow row = rows.get(i);
      boolean isLast = i > 0 && i == rows.size() - 1;
      double updates = row.updates().mean();
      Double trainingLoss = row.number(MetricsColumn.TRAINING_LOSS);
      double interval = updates - updatesBefore;
      if (trainingLoss != null && !(isLast && interval < MIN_LAST_INTERVAL * intervalBefore)) {
        // A mean over an interval belongs to the middle of that interval.
        training.add(new Point((updatesBefore + updates) / 2, trainingLoss));
      }
      // A row repeats the latest evaluation until there is a new one.
      if (row.loss() != null && !row.loss().equals(lossBefore) && !(isLast && isLastRowRestored)) {
        validation.add(new Point(updates, row.loss().median()));
      }
      updatesBefore = updates;
      intervalBefore = interval;
      lossBefore = row.loss();
    }
    String caption =
        "The validation loss is the median over the learners. "
            + (training.isEmpty()
                ? ""
                : "The training loss is the mean over their mini-batches, with any dropout and weights. ");
    String xTitle = "updates per learner";
    if (chosen != null && chosen.bestUpdates() != null) {
      return new LearningCurve(
          xTitle,
          training,
          validation,
          new Point(chosen.bestUpdates(), chosen.bestLoss()),
          "best model (saved)",
          caption
              + "The best model was chosen among all learners in separate validations, so it can lie off the curve.");
    }
    return new LearningCurve(
        xTitle,
        training,
        validation,
        validation.stream().min(Comparator.comparingDouble(Point::loss)).orElse(null),
        "lowest validation loss",
        caption + saved.sentence);
  }
}
