package dev.starling.summary;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.LinkTable;
import dev.starling.measure.MeasuredWindow;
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
 * @param totals counts of all learners and lanes, including those that have left
 * @param updatesMin updates of the slowest learner
 * @param updatesMax updates of the fastest learner
 * @param staleness exact staleness within the window; over the whole run if the window is empty
 * @param isBurnInOver whether {@code staleness} leaves out the burn-in on every node
 * @param stalenessLocal used in place of the window's value if the window is empty; NaN if unknown
 * @param carried used in place of the window's value if the window is empty
 * @param stalest the stalest learner while all learners were training
 * @param slowest the slowest learner while all learners were training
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
    CounterTotals totals,
    long updatesMin,
    long updatesMax,
    MeasuredWindow window,
    StalenessSummary staleness,
    boolean isBurnInOver,
    double stalenessLocal,
    AchievedGossip carried,
    LearnerDiagnosis stalest,
    LearnerDiagnosis slowest,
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
    return totals.get(counter) / (seconds * run.learners());
  }

  /**
   * The measurements that only one of the hosts can make. Each section is null if the host has
   * nothing to report; {@link RunSummary} describes the sections.
   *
   * @param name {@code cluster} or {@code virtual}
   * @param nodeOfLearner HOST:PORT by learner id; empty if the run had a single node
   * @param lanes worker threads of all nodes; 0 in the simulator
   */
  public record Host(
      String name,
      int nodes,
      Map<Integer, String> nodeOfLearner,
      int lanes,
      LatenessMillis updateLateness,
      LatenessMillis pushLateness,
      MemorySummary memory,
      ChurnSummary churn,
      List<DepartureSummary> departures,
      List<ArrivalSummary> arrivals,
      ReturnsSummary returns,
      List<OutageSummary> outages,
      UnlistedEvents unlisted) {

    /** Returns the simulator's part, which has no threads, memory or nodes to report. */
    public static Host virtual(ChurnSummary churn) {
      ChurnSummary section = churn.departures() == 0 ? null : churn;
      return new Host(
          "virtual", 1, Map.of(), 0, null, null, null, section, null, null, null, null, null);
    }

    /** Returns whether the run took place in real time. */
    public boolean isRealTime() {
      return !name.equals("virtual");
    }
  }
}
