package dev.starling.ops.results;

import dev.starling.cluster.messages.RunProgress;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.metrics.MetricsRow;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.summary.Clamp;
import dev.starling.summary.Spread;

/** Turns what the cluster says of a running run into rows of its metrics. Stateless. */
public final class MetricsRows {
  private static final double NS_PER_MS = 1e6;

  private MetricsRows() {}

  public static MetricsRow of(RunProgress progress, RunDescription run, MetricsRow.Memory memory) {
    boolean gossips = RunLaw.of(run).gossips();
    return of(progress, run.learners(), run.clock().isPaced(), gossips, memory);
  }

  /** The same of a run of which no more is known than its learners. */
  public static MetricsRow of(RunProgress progress, int learners, MetricsRow.Memory memory) {
    return of(progress, learners, false, learners > 1, memory);
  }

  private static MetricsRow of(
      RunProgress progress,
      int learners,
      boolean isPaced,
      boolean gossips,
      MetricsRow.Memory memory) {
    return new MetricsRow(
        progress.elapsedSeconds(),
        updates(progress, isPaced),
        spread(progress.accuracyMin(), progress.accuracyMedian(), progress.accuracyMax()),
        spread(progress.lossMin(), progress.lossMedian(), progress.lossMax()),
        progress.consensusRms(),
        learners == 1 ? null : staleness(progress),
        gossips ? gossip(progress) : null,
        Spread.of(progress.laneBusy()),
        memory);
  }

  /**
   * The row of the end. Rates are left out: it may follow the row before so closely that they would
   * be noise.
   */
  public static MetricsRow last(
      RunProgress progress, RunDescription run, MetricsRow.Memory memory) {
    MetricsRow row = of(progress, run, memory);
    MetricsRow.Updates updates = row.updates();
    MetricsRow.Staleness staleness = row.staleness();
    MetricsRow.Gossip gossip = row.gossip();
    return new MetricsRow(
        row.seconds(),
        new MetricsRow.Updates(
            updates.mean(),
            updates.min(),
            updates.max(),
            null,
            updates.lateMsP99(),
            updates.slowest()),
        row.accuracy(),
        row.loss(),
        row.consensusRms(),
        staleness == null
            ? null
            : new MetricsRow.Staleness(
                staleness.mean(),
                staleness.p99(),
                staleness.max(),
                null,
                null,
                staleness.neverHeard(),
                staleness.ageMs(),
                staleness.stalest(),
                staleness.stalestMean(),
                null),
        gossip == null
            ? null
            : new MetricsRow.Gossip(
                null,
                null,
                gossip.bytes(),
                gossip.sent(),
                gossip.mixed(),
                gossip.partial(),
                gossip.lost(),
                gossip.busy(),
                gossip.dropped(),
                gossip.lateMsP99(),
                gossip.clamp()),
        row.laneBusy(),
        row.memory());
  }

  private static MetricsRow.Updates updates(RunProgress progress, boolean isPaced) {
    return new MetricsRow.Updates(
        progress.updatesMean(),
        progress.updatesMin(),
        progress.updatesMax(),
        progress.updateRate(),
        isPaced ? progress.updateLateness().p99Ns() / NS_PER_MS : null,
        progress.slowest().isKnown() ? (Integer) progress.slowest().learner() : null);
  }

  private static MetricsRow.Staleness staleness(RunProgress progress) {
    return MetricsRow.Staleness.of(
        progress.staleness().exact(),
        progress.stalenessLocal(),
        progress.stalenessLaw(),
        progress.stalest(),
        progress.stalenessRecent());
  }

  private static MetricsRow.Gossip gossip(RunProgress progress) {
    CounterTotals totals = progress.totals();
    return new MetricsRow.Gossip(
        progress.gossipRate(),
        progress.gossipRateRequired(),
        totals.get(LaneCounter.BYTES_SENT),
        totals.get(LearnerCounter.PUSHES_SENT),
        totals.get(LearnerCounter.PUSHES_MIXED),
        totals.get(LearnerCounter.PUSHES_PARTIAL),
        totals.pushesLost(),
        totals.get(LearnerCounter.PUSHES_BUSY),
        totals.droppedFrames(),
        progress.tickLateness().p99Ns() / NS_PER_MS,
        Clamp.of(progress.carried()));
  }

  /** Null when it is not known, or when a learner that is diverging has no finite figure. */
  private static Spread spread(double min, double median, double max) {
    boolean finite = Double.isFinite(min) && Double.isFinite(median) && Double.isFinite(max);
    return finite ? new Spread(min, median, max) : null;
  }
}
