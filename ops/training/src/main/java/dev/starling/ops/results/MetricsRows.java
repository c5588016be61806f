package dev.starling.ops.results;

import dev.starling.cluster.messages.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSample;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.summary.Spread;

/** Converts the coordinator's progress messages into rows of {@code metrics.csv}. */
public final class MetricsRows {
  private static final double NS_PER_MS = 1e6;

  private MetricsRows() {}

  public static MetricsRow of(RunProgress progress, RunDescription run, MetricsRow.Memory memory) {
    boolean gossips = RunLaw.of(run).gossips();
    return of(progress, run.learners(), run.clock().isPaced(), gossips, memory);
  }

  /** Returns the row of a run whose description is unknown, except for its number of learners. */
  public static MetricsRow of(RunProgress progress, int learners, MetricsRow.Memory memory) {
    return of(progress, learners, false, learners > 1, memory);
  }

  private static MetricsRow of(
      RunProgress progress,
      int learners,
      boolean isPaced,
      boolean gossips,
      MetricsRow.Memory memory) {
    return MetricsRow.of(
        new MetricsSample(
            progress.elapsedSeconds(),
            progress.updatesMean(),
            progress.updatesMin(),
            progress.updatesMax(),
            progress.updateRate(),
            progress.gossipRate(),
            progress.gossipRateRequired(),
            spread(progress.accuracyMin(), progress.accuracyMedian(), progress.accuracyMax()),
            spread(progress.lossMin(), progress.lossMedian(), progress.lossMax()),
            progress.consensusRms(),
            learners == 1 ? null : progress.staleness().exact(),
            progress.stalenessLocal(),
            progress.stalenessLaw(),
            progress.stalenessRecent(),
            progress.stalest(),
            progress.slowest(),
            gossips,
            progress.totals(),
            progress.carried(),
            new MetricsSample.RealTime(
                isPaced ? progress.updateLateness().p99Ns() / NS_PER_MS : Double.NaN,
                progress.tickLateness().p99Ns() / NS_PER_MS,
                Spread.of(progress.laneBusy()),
                memory)));
  }

  /** Returns the final row, which may follow the previous row so closely that rates are noise. */
  public static MetricsRow last(
      RunProgress progress, RunDescription run, MetricsRow.Memory memory) {
    return of(progress, run, memory).withoutRates();
  }

  /** Returns null if a value is unknown, or is not finite because a learner is diverging. */
  private static Spread spread(double min, double median, double max) {
    boolean finite = Double.isFinite(min) && Double.isFinite(median) && Double.isFinite(max);
    return finite ? new Spread(min, median, max) : null;
  }
}
