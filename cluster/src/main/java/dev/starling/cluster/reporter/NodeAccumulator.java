package dev.starling.cluster.reporter;

import dev.starling.cluster.churn.SilentLinkDetector;
import dev.starling.cluster.lane.LaneSnapshot;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.Lateness;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.NodeReport;
import dev.starling.measure.StalenessPart;
import dev.starling.run.RunLaw;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Sums the snapshots of a node's lanes into a {@link NodeReport}, and decides from the achieved
 * gossip rate when the staleness burn-in is over.
 */
final class NodeAccumulator {
  private static final double NANOS = 1e9;

  private final String node;
  private final PreparedRun run;
  private final MeasuringStart<?> start;
  private final RunLaw law;
  private long startNs;
  private RunOutages outages;
  private SilentLinkDetector links;
  private boolean burnInOver;
  private LearnerDiagnosis stalest = LearnerDiagnosis.NONE;
  private LearnerDiagnosis slowest = LearnerDiagnosis.NONE;

  NodeAccumulator(String node, PreparedRun run, MeasuringStart<?> start) {
    this.node = node;
    this.run = run;
    this.start = start;
    law = RunLaw.of(run.description());
  }

  /**
   * Starts the run time of the reports at {@code atNs}.
   *
   * @param from counts the outages since then
   */
  void begin(long atNs, RunOutages from, SilentLinkDetector detector) {
    startNs = atNs;
    outages = from;
    links = detector;
  }

  /**
   * Returns a report; call only after {@link #begin}.
   *
   * @param clocksRun whether the clocks are still running, so that the burn-in may end
   * @param memory memory taken by the run, if measured
   */
  NodeReport report(List<LaneSnapshot> lanes, long atNs, boolean clocksRun, NodeMemory memory) {
    CounterTotals totals = CounterTotals.none();
    LearnerGauges gauges = LearnerGauges.NONE;
    Histogram lateness = null;
    Histogram tickLateness = null;
    List<LearnerActivity> activities = new ArrayList<>();
    for (LaneSnapshot lane : lanes) {
      gauges = gauges.plus(lane.gauges());
      totals.addAll(lane.totals());
      activities.addAll(lane.activities());
      if (lateness == null) {
        lateness = lane.updateLateness();
        tickLateness = lane.tickLateness();
      } else {
        lateness.add(lane.updateLateness());
        tickLateness.add(lane.tickLateness());
      }
    }
    double elapsedSeconds = (atNs - startNs) / NANOS;
    if (clocksRun) {
      proposeWhenDue(totals, gauges.learners(), elapsedSeconds, atNs);
      beginMeasuringWhenAgreed();
    }
    StalenessPart staleness = staleness();
    boolean isSteady = gauges.running() == gauges.learners();
    if (!slowest.isKnown() || (clocksRun && isSteady)) {
      double[] byHolder = staleness.byHolder();
      stalest = LearnerDiagnosis.stalest(activities, byHolder);
      slowest = LearnerDiagnosis.slowest(activities, byHolder);
    }
    return new NodeReport(
        run.description().id(),
        node,
        CounterSnapshot.ofLanes(elapsedSeconds, totals, !run.description().clock().isPaced()),
        gauges,
        isSteady,
        lateness == null ? Lateness.NONE : Lateness.of(lateness),
        tickLateness == null ? Lateness.NONE : Lateness.of(tickLateness),
        memory,
        outages.soFar(),
        links.links(),
        burnInOver,
        staleness,
        stalest,
        slowest,
        activities,
        lanes.stream().mapToDouble(LaneSnapshot::busyShare).toArray());
  }

  /** Starts measuring once all nodes have agreed on the first row. */
  void beginMeasuringWhenAgreed() {
    if (!burnInOver && start.agreed() != MeasuringStart.OPEN) {
      run.grid().measureFrom(start.agreed());
      burnInOver = true;
    }
  }

  private void proposeWhenDue(
      CounterTotals totals, int learners, double elapsedSeconds, long atNs) {
    long mixed = totals.get(LearnerCounter.PUSHES_MIXED);
    if (start.isProposed() || run.grid() == null || mixed == 0) {
      return;
    }
    double gossipRate = mixed / (elapsedSeconds * learners);
    long measuredNs = atNs - run.grid().timeNs(0);
    if (measuredNs / NANOS > law.burnInSeconds(gossipRate)) {
      start.propose(Math.max(1, run.grid().firstIndexFrom(atNs)));
    }
  }

  private StalenessPart staleness() {
    return run.grid() == null || run.description().learners() < 2
        ? StalenessPart.NONE
        : run.grid().part();
  }
}
