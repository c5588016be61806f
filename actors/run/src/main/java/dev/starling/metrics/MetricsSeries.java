package dev.starling.metrics;

import java.util.List;
import java.util.Objects;

/**
 * The metrics rows of one run, with a name for plots.
 *
 * @param name the label in a legend
 * @param rows in time order
 */
public record MetricsSeries(String name, List<MetricsRow> rows) {
  public MetricsSeries {
    Objects.requireNonNull(name, "name");
    rows = List.copyOf(rows);
  }

  /** Returns the names of the user's metrics that any row has. */
  public List<String> customMetrics() {
    return rows.stream().flatMap(row -> row.custom().keySet().stream()).distinct().toList();
  }

  /**
   * Returns the run time of the first row in which the worst learner has at least this validation
   * accuracy; null if there is none.
   *
   * @param accuracy 0 to 1
   */
  public Double worstSecondsTo(double accuracy) {
    return rows.stream()
        .filter(row -> row.accuracy() != null && row.accuracy().min() >= accuracy)
        .findFirst()
        .map(MetricsRow::seconds)
        .orElse(null);
  }
}
