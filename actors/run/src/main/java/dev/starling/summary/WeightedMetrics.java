package dev.starling.summary;

import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.model.Evaluator;
import dev.starling.model.ModelSpec;
import dev.starling.model.RankingScore;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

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
    WeightedScore score = WeightedScore.of(kind, theta, samples, false);
    double loss = score.loss() == null ? Double.NaN : score.loss();
    EvaluationSet rows = new EvaluationSet(samples, target);
    if (plain == null) {
      double r2 = score.lossOfConstant() == null ? Double.NaN : 1 - loss / score.lossOfConstant();
      return new WeightedMetrics(set, null, null, null, null, rows.rmse(loss), r2);
    }
    List<String> names = rows.names();
    if ((long) samples.size() * names.size() > EvaluationSet.MAX_RANKED_OUTPUTS) {
      return new WeightedMetrics(set, null, null, null, loss, null, null);
    }
    float[] outputs = Evaluator.outputsOf(kind, theta, samples);
    int width = outputs.length / samples.size();
    List<RankingScore> rankings =
        IntStream.range(0, names.size())
            .filter(label -> plain.positive() == null || names.get(label).equals(plain.positive()))
            .filter(label -> mean(samples, row -> samples.target(row) == label ? 1 : 0) > 0)
            .mapToObj(label -> RankingScore.weighted(outputs, samples, label))
            .toList();
    return new WeightedMetrics(
        set,
        mean(
            samples,
            row -> Evaluator.predictedClass(outputs, row, width) == samples.target(row) ? 1 : 0),
        rankings.stream().mapToDouble(RankingScore::rocAuc).average().orElse(Double.NaN),
        rankings.stream().mapToDouble(RankingScore::prAuc).average().orElse(Double.NaN),
        loss,
        null,
        null);
  }

  private static double mean(DataSet samples, IntToDoubleFunction ofRow) {
    double sum = 0;
    double weights = 0;
    for (int row = 0; row < samples.size(); row++) {
      sum += samples.weight(row) * ofRow.applyAsDouble(row);
      weights += samples.weight(row);
    }
    return sum / weights;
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
