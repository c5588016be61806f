package dev.starling.summary;

import dev.starling.model.Evaluation;

/**
 * The scores of one model on one data set. The components are the JSON keys, in order; null
 * components are omitted.
 *
 * @param samples size of the data set
 * @param loss mean loss: nats, or half the squared error of the standardised target
 * @param accuracy 0 to 1; null for regression
 * @param rmse root mean squared error in the target's unit; null for classification
 * @param r2 coefficient of determination; null for classification or a constant target
 * @param classes scores per class; null for regression
 * @param metrics ROC AUC and the like; null for regression
 */
public record ModelScore(
    int samples,
    Double loss,
    Double accuracy,
    Double rmse,
    Double r2,
    ClassesSummary classes,
    ClassifierMetrics metrics) {
  public ModelScore {
    loss = Finite.orNull(loss);
    accuracy = Finite.orNull(accuracy);
    rmse = Finite.orNull(rmse);
    r2 = Finite.orNull(r2);
  }

  /** Creates a score without {@link #metrics}. */
  public ModelScore(
      int samples, Double loss, Double accuracy, Double rmse, Double r2, ClassesSummary classes) {
    this(samples, loss, accuracy, rmse, r2, classes, null);
  }

  /** Returns the main scores as a phrase. */
  public String describe() {
    if (accuracy == null) {
      return "rmse %s, R² %s".formatted(NumberFormats.compact(rmse), NumberFormats.fixed(r2, 3));
    }
    return "accuracy %s, ROC AUC %s, log loss %s"
        .formatted(
            NumberFormats.share(accuracy),
            NumberFormats.fixed(metrics == null ? null : metrics.rocAuc(), 3),
            NumberFormats.fixed(loss, 3));
  }

  static ModelScore ofClasses(Evaluation score, ClassesSummary classes, ClassifierMetrics metrics) {
    return new ModelScore(
        score.samples(), score.loss(), score.accuracy(), null, null, classes, metrics);
  }

  static ModelScore ofNumbers(Evaluation score, double rmse, double r2) {
    return new ModelScore(score.samples(), score.loss(), null, rmse, r2, null);
  }
}
