package dev.starling.summary;

import dev.starling.model.Evaluation;
import dev.starling.model.MetricValue;
import dev.starling.model.ScoreAccumulator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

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
 * @param scores the finite values of the user's metrics, by name; null without any
 */
public record ModelScore(
    int samples,
    Double loss,
    Double accuracy,
    Double rmse,
    Double r2,
    ClassesSummary classes,
    ClassifierMetrics metrics,
    Map<String, Double> scores) {
  public ModelScore {
    loss = Finite.orNull(loss);
    accuracy = Finite.orNull(accuracy);
    rmse = Finite.orNull(rmse);
    r2 = Finite.orNull(r2);
  }

  /** Creates a score without {@link #scores}. */
  public ModelScore(
      int samples,
      Double loss,
      Double accuracy,
      Double rmse,
      Double r2,
      ClassesSummary classes,
      ClassifierMetrics metrics) {
    this(samples, loss, accuracy, rmse, r2, classes, metrics, null);
  }

  ModelScore with(List<MetricValue> values) {
    Map<String, Double> finite = new LinkedHashMap<>();
    values.stream()
        .filter(each -> Double.isFinite(each.value()))
        .forEach(each -> finite.put(each.name(), each.value()));
    return new ModelScore(
        samples, loss, accuracy, rmse, r2, classes, metrics, finite.isEmpty() ? null : finite);
  }

  /** Creates a score without {@link #metrics}. */
  public ModelScore(
      int samples, Double loss, Double accuracy, Double rmse, Double r2, ClassesSummary classes) {
    this(samples, loss, accuracy, rmse, r2, classes, null);
  }

  /** Returns the main scores as a phrase. */
  public String describe() {
    if (accuracy == null && rmse == null && r2 == null) {
      return "loss " + NumberFormats.compact(loss);
    }
    if (accuracy == null) {
      return "rmse %s, R² %s".formatted(NumberFormats.compact(rmse), NumberFormats.fixed(r2, 3));
    }
    return "accuracy %s, ROC AUC %s, log loss %s"
        .formatted(
            NumberFormats.share(accuracy),
            NumberFormats.fixed(metrics == null ? null : metrics.rocAuc(), 3),
            NumberFormats.fixed(loss, 3));
  }

  /**
   * Returns the scores of always predicting the mean, or the class shares, of the rows on which
   * this model was scored. No constant has a lower loss on those rows.
   *
   * @return empty if this score lacks the class shares, or an R² below 1
   */
  public Optional<ModelScore> constant() {
    if (classes != null && classes.rows() != null && metrics != null) {
      return Optional.of(ofShares(classes.rows()));
    }
    if (r2 == null || r2 >= 1 || loss == null) {
      return Optional.empty();
    }
    // 1 − R² is the model's squared error over that of the mean.
    double ratio = 1 - r2;
    Double error = rmse == null ? null : rmse / Math.sqrt(ratio);
    return Optional.of(new ModelScore(samples, loss / ratio, null, error, 0.0, null));
  }

  /** Scores one row per class, weighted by the size of that class. */
  private ModelScore ofShares(List<ClassScore> rows) {
    int width = rows.size();
    float[] shares = new float[width];
    for (int label = 0; label < width; label++) {
      shares[label] = (float) rows.get(label).samples() / samples;
    }
    // Without the absent classes, this ranks no more rows than the model's own score did.
    int[] present =
        IntStream.range(0, width).filter(label -> rows.get(label).samples() > 0).toArray();
    ScoreAccumulator scores =
        new ScoreAccumulator(width, true, metrics.rocAuc() == null ? 0 : present.length);
    for (int label : present) {
      scores.add(shares, 0, label, rows.get(label).samples());
    }
    return ofClasses(samples, rows.stream().map(ClassScore::name).toList(), scores);
  }

  static ModelScore ofClasses(int samples, List<String> names, ScoreAccumulator scores) {
    Evaluation mean = scores.evaluation();
    return new ModelScore(
        samples,
        mean.loss(),
        mean.accuracy(),
        null,
        null,
        ClassesSummary.of(names, scores),
        ClassifierMetrics.of(names, scores));
  }
}
