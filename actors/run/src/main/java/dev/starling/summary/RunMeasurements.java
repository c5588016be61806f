package dev.starling.summary;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.LinkTable;
import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.NodeOutages;
import dev.starling.measure.RunProgress;
import dev.starling.measure.StalenessSummary;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The measurements of a finished run, in the same form from the simulator and from a cluster.
 * {@link RunSummariser} derives the summary from them.
 *
 * @param seconds run time, in the host's time
 * @param last the progress after the clocks have stopped
 * @param window the steady-state part of the run; empty if the run was too short
 * @param links builds the table of traffic and staleness per link, which is large
 * @param validation scores of the learners present at the end, by ascending id
 * @param test scores of the same learners on the test set
 * @param finished ids of the learners that made all their updates
 * @param consensusRms consensus distance of the final models; with stages, of the whole replicas
 */
public record RunMeasurements(
    RunDescription run,
    RunEnd end,
    double seconds,
    RunProgress last,
    MeasuredWindow window,
    Supplier<LinkTable> links,
    List<LearnerScore> validation,
    List<LearnerScore> test,
    Set<Integer> finished,
    double consensusRms,
    Host host) {

  public RunMeasurements {
    validation = List.copyOf(validation);
    test = List.copyOf(test);
    finished = Set.copyOf(finished);
  }

  /** Returns the counts of all learners and lanes, including those that have left. */
  public CounterTotals totals() {
    return last.totals();
  }

  /** Returns exact staleness after the burn-in, or else over the whole run. */
  public StalenessSummary staleness() {
    return last.staleness();
  }

  /** Returns updates per second and learner in the window, or else over the whole run. */
  public double updateRate() {
    return window.isEmpty() ? overallRate(LearnerCounter.UPDATES) : window.updateRate();
  }

  /**
   * Returns fully mixed pushes per second and learner in the window, or else over the whole run.
   */
  public double gossipRate() {
    return window.isEmpty() ? overallRate(LearnerCounter.PUSHES_MIXED) : window.gossipRate();
  }

  /** Returns whether staleness is defined: the run has several learners with whole models. */
  public boolean hasStaleness() {
    return run.learners() > 1 && !run.isStaged();
  }

  /** Returns whether any learner ended with a diverged model. */
  public boolean hasDiverged() {
    return end == RunEnd.DIVERGED || test.stream().anyMatch(LearnerScore::quarantined);
  }

  private double overallRate(LearnerCounter counter) {
    return totals().get(counter) / (seconds * run.learners());
  }

  /**
   * The measurements that only one of the hosts can make. Each section is null if the host has
   * nothing to report; {@link RunSummary} describes the sections.
   *
   * @param name {@code cluster} or {@code virtual}
   * @param nodeOfLearner HOST:PORT by learner id; empty if the run had a single node
   */
  public record Host(
      String name,
      Map<Integer, String> nodeOfLearner,
      ChurnSummary churn,
      List<NodeDeparture> departures,
      List<NodeArrival> arrivals,
      ReturnsSummary returns,
      List<NodeOutages> outages,
      TransportSummary transport,
      UnlistedEvents unlisted) {

    /** Returns the simulator's part, which has no nodes to report. */
    public static Host virtual(ChurnSummary churn) {
      ChurnSummary section = churn.departures() == 0 ? null : churn;
      return new Host("virtual", Map.of(), section, null, null, null, null, null, null);
    }

    /** Returns whether the run took place in real time. */
    public boolean isRealTime() {
      return !name.equals("virtual");
    }
  }
}
