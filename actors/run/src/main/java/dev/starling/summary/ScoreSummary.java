package dev.starling.summary;

import dev.starling.measure.LearnerScore;
import dev.starling.measure.MetricSpread;
import dev.starling.measure.Spread;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A user's metric on the test set over learners, each evaluated with its own model. */
public record ScoreSummary(double min, double median, double max, double mean) {
  /** Returns the metrics by name, or null if no learner has a value of any. */
  static Map<String, ScoreSummary> of(List<LearnerScore> scores) {
    Map<String, ScoreSummary> all = new LinkedHashMap<>();
    for (MetricSpread each : MetricSpread.of(scores)) {
      all.put(each.name(), new ScoreSummary(each.min(), each.median(), each.max(), each.mean()));
    }
    return all.isEmpty() ? null : all;
  }

  public Spread spread() {
    return new Spread(min, median, max);
  }
}
