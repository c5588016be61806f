package dev.starling.cluster.reporter;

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
 * Adds up a node's lanes, and decides when the burn-in of the staleness is over, by the λ achieved
 * so far.
 */
final class NodeAccumulator {
  private static final double NANOS = 1e9;

  private final String node;
  private final PreparedRun run;
  private final MeasuringStart<?> start;
  private long startNs;
  private RunOutages outages;
  private boolean burnInOver;
  private LearnerDiagnosis stalest = LearnerDiagnosis.NONE;
  private LearnerDiagnosis slowest = LearnerDiagnosis.NONE;

  /**
   * @param start on which the nodes of the run agree
   */
  NodeAccumulator(String node, PreparedRun run, MeasuringStart<?> start) {
    this.node = node;
    this.run = run;
    this.start = start;
  }

  /**
   * The clocks of this node start.
   *
   * @param atNs when they do, as reports shall have it
   * @param from counts from there
   */
  void begin(long atNs, RunOutages from) {
    startNs = atNs;
    outages = from;
  }

  /**
   * To be called once the clocks have started.
   *
   * @param clocksRun whether the clocks still run, so that the burn-in may end
   * @param memory that the run has taken, if measured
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
        burnInOver,
        staleness,
        stalest,
        slowest,
        activities,
        lanes.stream().mapToDouble(LaneSnapshot::busyShare).toArray());
  }

  /** Once every node that has something to measure is through with its burn-in. */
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
    if (measuredNs / NANOS > RunLaw.of(run.description()).burnInSeconds(gossipRate)) {
      double intervalNs = run.description().measuring().gridSeconds() * NANOS;
      start.propose((long) (measuredNs / intervalNs) + 1);
    }
  }

  private StalenessPart staleness() {
    return run.grid() == null || run.description().learners() < 2
        ? StalenessPart.NONE
        : run.grid().part();
  }
}
