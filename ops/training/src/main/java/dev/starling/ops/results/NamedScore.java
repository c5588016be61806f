package dev.starling.ops.results;

import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ModelScore;
import java.util.Optional;

/**
 * One row of a report's table of scores.
 *
 * @param name a noun phrase without an article: "saved model"
 * @param score any component but the number of samples may be null
 */
public record NamedScore(String name, ModelScore score) {
  private static final String CONSTANT = "constant prediction";

  /**
   * Returns the scores of always predicting the mean, or the class shares, of the rows on which
   * this model was scored. No constant has a lower loss on those rows.
   *
   * @return empty if this score lacks the class shares, or an R² below 1
   */
  public Optional<NamedScore> constant() {
    if (score.classes() != null && score.classes().rows() != null && score.metrics() != null) {
      return Optional.of(new NamedScore(CONSTANT, ofShares(score.classes(), score.metrics())));
    }
    if (score.r2() == null || score.r2() >= 1 || score.loss() == null) {
      return Optional.empty();
    }
    // 1 − R² is the model's squared error over that of the mean.
    double ratio = 1 - score.r2();
    Double rmse = score.rmse() == null ? null : score.rmse() / Math.sqrt(ratio);
    return Optional.of(
        new NamedScore(
            CONSTANT,
            new ModelScore(score.samples(), score.loss() / ratio, null, rmse, 0.0, null)));
  }

  private ModelScore ofShares(ClassesSummary classes, ClassifierMetrics metrics) {
    long present = classes.rows().stream().filter(row -> row.samples() > 0).count();
    double majority = classes.largestShare();
    double f1 = 2 * majority / (1 + majority) / present;
    double prAuc = 1.0 / present;
    if (metrics.positive() != null) {
      boolean isMajority = metrics.positive().equals(classes.largest());
      f1 = isMajority ? 2 * majority / (1 + majority) : 0;
      prAuc = isMajority ? majority : 1 - majority;
    }
    return new ModelScore(
        score.samples(),
        metrics.logLossOfShares(),
        majority,
        null,
        null,
        new ClassesSummary(classes.largest(), majority, 1.0 / present, null),
        new ClassifierMetrics(
            metrics.positive(),
            metrics.rocAuc() == null ? null : 0.5,
            metrics.prAuc() == null ? null : prAuc,
            metrics.f1() == null ? null : f1,
            metrics.logLossOfShares(),
            metrics.logLossOfShares()));
  }
}
