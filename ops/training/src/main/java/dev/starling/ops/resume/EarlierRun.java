package dev.starling.ops.resume;

import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.ResumeSummary;
import java.util.List;
import java.util.Optional;

/**
 * A run that another process started, and whose directory this process continues to write. Each
 * resume begins a new "part" of the run. Immutable.
 *
 * @param directory holds the run's configuration and metrics
 * @param run describes the part to train or follow now
 * @param rows the metrics recorded so far
 * @param resumed how the run was restored; empty for its first part
 * @param lines messages for the user about what was found
 */
public record EarlierRun(
    RunDirectory directory,
    RunConfig config,
    RunDescription run,
    List<MetricsRow> rows,
    Optional<ResumeSummary> resumed,
    List<String> lines) {
  public EarlierRun {
    rows = List.copyOf(rows);
    lines = List.copyOf(lines);
  }

  /** Opens the metrics file for appending after {@link #rows}. */
  public MetricsCsv openMetrics() {
    return directory.resumeMetrics(Math.nextUp(lastSeconds(rows)));
  }

  /**
   * Adds the earlier parts' totals to a new row, because lane counters restart at 0 in each part.
   *
   * @return empty if the row is already recorded
   */
  public Optional<MetricsRow> following(MetricsRow row) {
    return row.seconds() > lastSeconds(rows)
        ? Optional.of(withEarlierCounts(row))
        : Optional.empty();
  }

  private MetricsRow withEarlierCounts(MetricsRow row) {
    MetricsRow before =
        rows.stream()
            .filter(each -> each.seconds() < run.checkpoints().fromSeconds())
            .reduce((first, next) -> next)
            .filter(MetricsRow::hasGossip)
            .orElse(null);

    if (before == null || !row.hasGossip()) {
      return row;
    }
    MetricsRow sum = row;
    for (MetricsColumn total : List.of(MetricsColumn.GOSSIP_BYTES, MetricsColumn.FRAMES_DROPPED)) {
      sum = sum.with(total, before.count(total) + row.count(total));
    }
    return sum;
  }

  /** Returns the time of the last row; -1 if there is none. */
  static double lastSeconds(List<MetricsRow> rows) {
    return rows.isEmpty() ? -1 : rows.getLast().seconds();
  }
}
