package dev.starling.ops.resume;

import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.ResumeSummary;
import java.util.List;
import java.util.Optional;

/**
 * A run that another process has begun, and whose results are to be written into its directory.
 * Immutable.
 *
 * @param directory where its configuration and its curves are
 * @param run with the part that is trained or followed now
 * @param rows of the curves before those that come now
 * @param resumed how the run went on after a stop; empty for its first part
 * @param lines that say what there is of it
 * @param isSubmitted whether a standing cluster has the run, which may go on there or have ended
 */
public record EarlierRun(
    RunDirectory directory,
    RunConfig config,
    RunDescription run,
    List<MetricsRow> rows,
    Optional<ResumeSummary> resumed,
    List<String> lines,
    boolean isSubmitted) {
  public EarlierRun {
    rows = List.copyOf(rows);
    lines = List.copyOf(lines);
  }

  /** Goes on with the curves after {@link #rows}. */
  public MetricsCsv openMetrics() {
    return directory.resumeMetrics(Math.nextUp(lastSeconds(rows)));
  }

  /**
   * A row as the curves go on with it: lanes count from 0 again in each part, the curves do not.
   *
   * @return empty for a row that the curves have already
   */
  public Optional<MetricsRow> following(MetricsRow row) {
    return row.seconds() > lastSeconds(rows)
        ? Optional.of(withEarlierCounts(row))
        : Optional.empty();
  }

  private MetricsRow withEarlierCounts(MetricsRow row) {
    MetricsRow.Gossip before =
        rows.stream()
            .filter(each -> each.seconds() < run.checkpoints().fromSeconds())
            .reduce((first, next) -> next)
            .map(MetricsRow::gossip)
            .orElse(null);
    MetricsRow.Gossip now = row.gossip();
    if (before == null || now == null) {
      return row;
    }
    return new MetricsRow(
        row.seconds(),
        row.updates(),
        row.accuracy(),
        row.loss(),
        row.consensusRms(),
        row.staleness(),
        new MetricsRow.Gossip(
            now.rate(),
            now.required(),
            before.bytes() + now.bytes(),
            now.sent(),
            now.mixed(),
            now.partial(),
            now.lost(),
            now.busy(),
            before.dropped() + now.dropped(),
            now.lateMsP99(),
            now.clamp()),
        row.laneBusy(),
        row.memory());
  }

  /** Of the newest row that is there; -1 without one. */
  static double lastSeconds(List<MetricsRow> rows) {
    return rows.isEmpty() ? -1 : rows.get(rows.size() - 1).seconds();
  }
}
