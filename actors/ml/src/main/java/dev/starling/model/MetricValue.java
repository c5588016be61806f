package dev.starling.model;

import java.util.List;

/** The value of a metric that a user's model or algorithm defines; NaN if it is undefined. */
public record MetricValue(String name, double value) {
  /** Returns the value of a score by its name; NaN if there is none. */
  public static double find(String name, double loss, double accuracy, List<MetricValue> metrics) {
    if (name.equals(Criterion.LOSS.name())) {
      return loss;
    }
    return name.equals(Criterion.ACCURACY.name())
        ? accuracy
        : metrics.stream()
            .filter(each -> each.name.equals(name))
            .mapToDouble(MetricValue::value)
            .findFirst()
            .orElse(Double.NaN);
  }
}
