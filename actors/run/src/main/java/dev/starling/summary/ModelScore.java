package dev.starling.summary;

import dev.starling.model.Evaluation;

/**
 * How well one model does on one part of the data. The components are the keys of its JSON, in this
 * order; what is null has none.
 *
 * @param samples looked at
 * @param loss mean over them: nats, or half the squared error as models see targets
 * @param accuracy share told right, 0 to 1; null for numbers
 * @param rmse root of the mean squared error, in the unit of the target; null for classes
 * @param r2 1 where all is right, 0 where always answering the mean is as good; null for classes,
 *     and where all samples have the same target
 * @param classes one by one; null for numbers
 */
public record ModelScore(
    int samples, Double loss, Double accuracy, Double rmse, Double r2, ClassesSummary classes) {
  /** Drops what is not finite. */
  public ModelScore {
    loss = Finite.orNull(loss);
    accuracy = Finite.orNull(accuracy);
    rmse = Finite.orNull(rmse);
    r2 = Finite.orNull(r2);
  }

  static ModelScore ofClasses(Evaluation score, ClassesSummary classes) {
    return new ModelScore(score.samples(), score.loss(), score.accuracy(), null, null, classes);
  }

  static ModelScore ofNumbers(Evaluation score, double rmse, double r2) {
    return new ModelScore(score.samples(), score.loss(), null, rmse, r2, null);
  }
}
