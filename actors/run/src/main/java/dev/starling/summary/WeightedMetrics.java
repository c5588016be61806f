package dev.starling.summary;

import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.model.Evaluator;
import dev.starling.model.ModelSpec;
import dev.starling.model.ScoreAccumulator;

/**
 * A model's scores with each row counted by its sample weight, as with scikit-learn's {@code
 * sample_weight}. Class weights are left out, because they describe no population. A score is null
 * if it does not apply or is undefined.
 *
 * @param set {@code test}, {@code validation} or {@code training}; {@code evaluated} in the command
 *     of that name
 * @param rocAuc like {@code prAuc}, for the classes of {@link ClassifierMetrics}
 * @param rmse in the target's unit
 */
public record WeightedMetrics(
    String set,
    Double accuracy,
    Double rocAuc,
    Double prAuc,
    Double logLoss,
    Double rmse,
    Double r2) {

  public WeightedMetrics {
    accuracy = Finite.orNull(accuracy);
    rocAuc = Finite.orNull(rocAuc);
    prAuc = Finite.orNull(prAuc);
    logLoss = Finite.orNull(logLoss);
    rmse = Finite.orNull(rmse);
    r2 = Finite.orNull(r2);
  }

  /**
   * Evaluates a model on samples that have weights.
   *
   * @param plain the model's unweighted metrics, which name the positive class; null for regression
   */
  public static WeightedMetrics of(
      String set,
      ModelSpec kind,
      float[] theta,
      DataSet samples,
      Target target,
      ClassifierMetrics plain) {
    EvaluationSet rows = new EvaluationSet(samples, target);
    ScoreAccumulator scores =
        Evaluator.score(kind, theta, samples, samples::weight, rows.isRanked());
    double loss = scores.evaluation().loss();
    if (plain == null) {
      double r2 = 1 - loss / scores.lossOfConstant();
      return new WeightedMetrics(set, null, null, null, null, rows.rmse(loss), r2);
    }
    ClassifierMetrics metrics = ClassifierMetrics.of(rows.names(), scores, plain.positive());
    return new WeightedMetrics(
        set, scores.evaluation().accuracy(), metrics.rocAuc(), metrics.prAuc(), loss, null, null);
  }

  /** Returns the scores as a phrase, with the set that they are from. */
  public String describe() {
    String scores =
        logLoss == null
            ? "rmse %s, R² %s".formatted(NumberFormats.compact(rmse), NumberFormats.fixed(r2, 3))
            : "accuracy %s, ROC AUC %s, PR AUC %s, log loss %s"
                .formatted(
                    NumberFormats.share(accuracy),
                    NumberFormats.fixed(rocAuc, 3),
                    NumberFormats.fixed(prAuc, 3),
                    NumberFormats.fixed(logLoss, 3));
    return scores + " with sample weights, on the " + set + " set";
  }
}
