package dev.starling.measure;

import dev.starling.model.MetricValue;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** A user's metric over the learners that have not diverged, and have a finite value. */
public record MetricSpread(String name, double min, double median, double max, double mean) {

  /** Returns each metric that a learner has a value of, in the order of the model's option. */
  public static List<MetricSpread> of(List<LearnerScore> scores) {
    return scores.stream()
        .flatMap(score -> score.metrics().stream())
        .map(MetricValue::name)
        .distinct()
        .map(name -> of(scores, name))
        .filter(Objects::nonNull)
        .toList();
  }

  private static MetricSpread of(List<LearnerScore> scores, String name) {
    // An algorithm may call a metric "loss".
    ToDoubleFunction<LearnerScore> value =
        score ->
            score.metrics().stream()
                .filter(each -> each.name().equals(name))
                .mapToDouble(MetricValue::value)
                .findFirst()
                .orElse(Double.NaN);
    Spread all = Spread.of(scores, value);
    return all == null
        ? null
        : new MetricSpread(name, all.min(), all.median(), all.max(), Spread.mean(scores, value));
  }

  public Spread spread() {
    return new Spread(min, median, max);
  }
}
