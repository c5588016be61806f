package dev.starling.run;

import dev.starling.model.Criterion;
import dev.starling.model.Evaluation;

/** The validation score at which a run ends, once its worst learner has reached it. */
public record ScoreTarget(Criterion criterion, double value) {
  /** No score meets this. */
  public static final ScoreTarget NONE = new ScoreTarget(Criterion.ACCURACY, Double.NaN);

  public boolean isPresent() {
    return !Double.isNaN(value);
  }

  /** Returns whether a value of the criterion is at least as good as this; false for NaN. */
  public boolean isMetBy(double score) {
    return criterion.cost(score) <= criterion.cost(value);
  }

  public boolean isMetBy(Evaluation evaluation) {
    return isMetBy(evaluation.score(criterion.name()));
  }
}
