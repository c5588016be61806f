package dev.starling.sim.experiment;

import dev.starling.measure.LearnerScore;
import dev.starling.model.Criterion;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/** A metric of a user's PyTorch model, as the mean over the learners or of the worst of them. */
public record ModelMetricFigure(Criterion metric, boolean isOfWorst) implements SweptFigure {

  /** Returns the figures of a metric. Without a direction, no learner is the worst. */
  public static Stream<ModelMetricFigure> of(Criterion metric) {
    return Stream.of(false, true)
        .filter(isOfWorst -> !isOfWorst || metric.hasDirection())
        .map(isOfWorst -> new ModelMetricFigure(metric, isOfWorst));
  }

  /** Returns NaN if a learner has no value, as after it has diverged. */
  public double valueIn(List<LearnerScore> scores) {
    DoubleSummaryStatistics all =
        scores.stream().mapToDouble(each -> each.score(metric.name())).summaryStatistics();
    return scores.isEmpty() ? Double.NaN : valueIn(all.getMin(), all.getMax(), all.getAverage());
  }

  public double valueIn(double min, double max, double mean) {
    return isOfWorst ? metric.worse(min, max) : mean;
  }

  @Override
  public String key() {
    return (isOfWorst ? "worst-" : "mean-") + metric.name();
  }

  @Override
  public String title() {
    return "final test "
        + metric.name()
        + (isOfWorst ? ", worst learner" : ", mean over the learners");
  }

  @Override
  public double minimum() {
    return Double.NEGATIVE_INFINITY;
  }

  @Override
  public boolean isBetterLarge() {
    return metric.direction() == Criterion.Direction.MAX;
  }

  @Override
  public boolean isRanked() {
    return metric.hasDirection();
  }

  @Override
  public boolean hasCurve() {
    return true;
  }
}
