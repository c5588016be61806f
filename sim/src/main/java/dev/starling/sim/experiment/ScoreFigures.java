package dev.starling.sim.experiment;

import dev.starling.measure.LearnerScore;
import dev.starling.model.Evaluation;
import dev.starling.model.TorchSpec;
import dev.starling.run.RunDescription;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Derives an experiment's metrics from one evaluation of the learners' models. Stateless. */
public final class ScoreFigures {
  private ScoreFigures() {}

  /** Returns the scores of the learners that have a model, including those that have diverged. */
  public static List<LearnerScore> withModel(List<LearnerScore> scores) {
    return scores.stream()
        .filter(each -> each.quarantined() || !Double.isNaN(each.loss()))
        .toList();
  }

  /**
   * Returns the values by the keys of their metrics; none without scores.
   *
   * @param scores a learner that has diverged makes all values NaN
   */
  public static Map<String, Double> of(
      RunDescription run, List<LearnerScore> scores, Evaluation ofMeanModel) {
    Map<String, Double> values = new HashMap<>();
    if (scores.isEmpty()) {
      return values;
    }
    DoubleSummaryStatistics accuracy =
        scores.stream().mapToDouble(LearnerScore::accuracy).summaryStatistics();
    DoubleSummaryStatistics loss =
        scores.stream().mapToDouble(LearnerScore::loss).summaryStatistics();
    values.put(LearnerFigure.MEAN_ACCURACY.key(), 100 * accuracy.getAverage());
    values.put(LearnerFigure.WORST_ACCURACY.key(), 100 * accuracy.getMin());
    values.put(LearnerFigure.MEAN_LOSS.key(), loss.getAverage());
    values.put(LearnerFigure.WORST_LOSS.key(), loss.getMax());
    values.put(LearnerFigure.MEAN_MODEL_ACCURACY.key(), 100 * ofMeanModel.accuracy());
    values.put(LearnerFigure.MEAN_MODEL_LOSS.key(), ofMeanModel.loss());
    TorchSpec.metricsOf(run.model()).stream()
        .flatMap(ModelMetricFigure::of)
        .forEach(figure -> values.put(figure.key(), figure.valueIn(scores)));
    return values;
  }
}
