package dev.starling.cluster.coordinator;

import dev.starling.cluster.measure.ModelMoments;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.Lateness;
import dev.starling.cluster.messages.NodeMemory;
import dev.starling.cluster.messages.NodeReport;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.cluster.messages.StalenessReport;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.ModelRanking;
import dev.starling.measure.StalenessPart;
import dev.starling.measure.StalenessSum;
import dev.starling.run.EarlyStopping;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.summary.RunEnd;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Adds up the reports of all nodes to the state of the run, and finds the part of the run in which
 * its rates can be compared with the law. Does no input or output; used by one thread.
 */
final class RunStatistics {
  private static final int STALLED_REPORTS = 8;

  private final RunDescription run;
  private final EarlyStopping earlyEnd;
  private final RunLaw law;
  private final ChurnSchedule churn;
  private final Map<String, NodeReport> reports = new HashMap<>();

  /** Each node's last report in which all its learners ran: a finished learner is not slow. */
  private final Map<String, NodeReport> whileRunning = new HashMap<>();

  private final Map<String, CoordinatorMessage.Scored> scores = new HashMap<>();
  private final ModelRanking ranking = new ModelRanking();

  /** Departed nodes; their later reports are ignored. */
  private final Set<String> gone = new HashSet<>();

  /** By address, nodes of a former coordinator that have not reported to this one. */
  private final Map<String, CounterTotals> unheard = new HashMap<>();

  private final CounterTotals goneTotals = CounterTotals.none();
  private StalenessPart goneStaleness = StalenessPart.NONE;
  private Lateness goneUpdateLateness = Lateness.NONE;
  private Lateness goneTickLateness = Lateness.NONE;
  private double goneSeconds;

  private RunProgress latestProgress;
  private CounterSnapshot previous;
  private StalenessSum previousSum = StalenessSum.NONE;
  private CounterSnapshot windowStart;
  private CounterSnapshot windowEnd;
  private AchievedGossip carriedInWindow = AchievedGossip.NONE;
  private LearnerDiagnosis stalest = LearnerDiagnosis.NONE;
  private LearnerDiagnosis slowest = LearnerDiagnosis.NONE;
  private int stalledReports;
  private int samples;

  RunStatistics(RunDescription run, ChurnSchedule churn) {
    this.run = run;
    earlyEnd = new EarlyStopping(run.limits());
    law = RunLaw.of(run);
    this.churn = churn;
  }

  void add(NodeReport report) {
    if (!gone.contains(report.node())) {
      reports.put(report.node(), report);
      whileRunning.merge(report.node(), report, RunStatistics::toDiagnose);
    }
  }

  private static NodeReport toDiagnose(NodeReport kept, NodeReport latest) {
    boolean hasStarted = kept.activities().stream().anyMatch(learner -> learner.seconds() > 0);
    return hasStarted && latest.running() < latest.learners() ? kept : latest;
  }

  void add(CoordinatorMessage.Scored scored) {
    if (!gone.contains(scored.node())) {
      forgetOthers(scores.put(scored.node(), scored), scored.scores());
      samples = Math.max(samples, scored.samples());
      for (LearnerScore each : scored.scores()) {
        ranking.add(
            each.learner(), each.accuracy(), each.loss(), each.updates(), each.quarantined());
      }
    }
  }

  /** Removes from the ranking the learners that the node no longer hosts. */
  private void forgetOthers(CoordinatorMessage.Scored before, List<LearnerScore> now) {
    if (before != null) {
      Set<Integer> there = now.stream().map(LearnerScore::learner).collect(Collectors.toSet());
      before.scores().stream()
          .map(LearnerScore::learner)
          .filter(learner -> !there.contains(learner))
          .forEach(ranking::forget);
    }
  }

  /** Removes a departed node; the counts of its last report stay in the totals. */
  void forget(String node) {
    gone.add(node);
    forgetOthers(scores.remove(node), List.of());
    whileRunning.remove(node);
    NodeReport last = reports.remove(node);
    if (last != null) {
      goneTotals.addAll(last.totals().withoutDraws());
      goneStaleness = goneStaleness.plus(last.staleness().withoutLatest());
      goneUpdateLateness = goneUpdateLateness.plus(last.updateLateness());
      goneTickLateness = goneTickLateness.plus(last.tickLateness());
      goneSeconds = Math.max(goneSeconds, last.elapsedSeconds());
    }
  }

  /** Accepts reports from a node, which may reuse the name of a departed one. */
  void welcome(String node) {
    gone.remove(node);
  }

  /**
   * What a node had counted, by its address, as a former coordinator has it: it stands until the
   * node reports, and for good when it goes before that.
   */
  void expect(String address, CounterTotals counted) {
    unheard.put(address, counted.withoutDraws());
  }

  /** Drops the backed-up counts of a node that now reports for itself. */
  void hearFrom(String address) {
    unheard.remove(address);
  }

  /** Keeps the backed-up counts of a departed node for good; see {@link #expect}. */
  void giveUp(String address) {
    CounterTotals counted = unheard.remove(address);
    if (counted != null) {
      goneTotals.addAll(counted);
    }
  }

  /** Adds the counts of nodes that departed under a former coordinator. */
  void addGone(CounterTotals counted) {
    goneTotals.addAll(counted.withoutDraws());
  }

  /** Returns the totals of all departed nodes. */
  CounterTotals countedByGone() {
    return goneTotals.copy();
  }

  /** Returns the totals of a node's last report. */
  CounterTotals counted(String node) {
    return latest(node).map(NodeReport::totals).orElseGet(CounterTotals::none);
  }

  /** The last report of a node. */
  Optional<NodeReport> latest(String node) {
    return Optional.ofNullable(reports.get(node));
  }

  /** Returns the last result of {@link #progress}. */
  Optional<RunProgress> latestProgress() {
    return Optional.ofNullable(latestProgress);
  }

  /** Returns the progress, assuming that every learner is on a node that has reported. */
  RunProgress progress() {
    return progress(Long.MAX_VALUE);
  }

  /**
   * Returns the progress, with rates since the last call.
   *
   * @param leastUnheard fewest updates of the learners of which no node reports
   */
  RunProgress progress(long leastUnheard) {
    CounterSnapshot now = now();
    // What a resumed run brought along was done before: its first report has no rates.
    CounterSnapshot first = run.checkpoints().isResumed() ? now : CounterSnapshot.ZERO;
    CounterSnapshot before = previous == null ? first : previous;
    previous = now;
    double updateRate = now.updateRateSince(before);
    double gossipRate = now.gossipRateSince(before);
    int learners = (int) sum(NodeReport::learners);
    AchievedGossip carried =
        reports.values().stream()
            .map(NodeReport::carried)
            .reduce(AchievedGossip.NONE, AchievedGossip::plus);
    StalenessPart staleness = staleness();
    boolean burnInOver = isBurnInOver(staleness);
    noteWindow(now, carried, burnInOver);
    diagnose();
    double stalenessRecent = staleness.sum().meanSince(previousSum);
    previousSum = staleness.sum();
    double asked = sum(NodeReport::gossipRateSum) / learners;
    double[] accuracies = scored(LearnerScore::accuracy);
    double[] losses = scored(LearnerScore::loss);
    latestProgress =
        new RunProgress(
            now.seconds(),
            reports.size(),
            (int) sum(NodeReport::lanes),
            learners,
            (int) sum(NodeReport::running),
            (int) sum(NodeReport::quarantined),
            Math.min(
                leastUnheard,
                reports.values().stream().mapToLong(NodeReport::updatesMin).min().orElse(0)),
            (double) now.totals().get(LearnerCounter.UPDATES) / learners,
            reports.values().stream().mapToLong(NodeReport::updatesMax).max().orElse(0),
            updateRate,
            gossipRate,
            asked,
            law.among(learners).requiredGossipRate(updateRate),
            carried,
            least(accuracies),
            median(accuracies),
            most(accuracies),
            least(losses),
            median(losses),
            most(losses),
            scores.values().stream()
                .map(CoordinatorMessage.Scored::consensus)
                .reduce(ModelMoments.NONE, ModelMoments::plus)
                .rms(),
            new StalenessReport(burnInOver, staleness.summary()),
            law.among(learners).staleness(updateRate, gossipRate),
            now.localStalenessSince(before),
            stalenessRecent,
            now.totals(),
            lateness(goneUpdateLateness, NodeReport::updateLateness),
            lateness(goneTickLateness, NodeReport::tickLateness),
            reports.values().stream()
                .map(NodeReport::memory)
                .reduce(NodeMemory.NONE, NodeMemory::plus),
            stalest,
            slowest,
            ranking.worst(samples),
            reports.values().stream()
                .map(NodeReport::laneBusy)
                .flatMapToDouble(DoubleStream::of)
                .toArray());
    return latestProgress;
  }

  /** Finds the stalest and the slowest learner, against the median over all nodes. */
  private void diagnose() {
    List<LearnerActivity> all =
        whileRunning.values().stream().flatMap(report -> report.activities().stream()).toList();
    double[] byHolder =
        whileRunning.values().stream()
            .map(NodeReport::staleness)
            .reduce(goneStaleness, StalenessPart::plus)
            .byHolder();
    stalest = LearnerDiagnosis.stalest(all, byHolder);
    slowest = LearnerDiagnosis.slowest(all, byHolder);
  }

  /** Returns the reason to end the run after this progress, if there is one. */
  Optional<RunEnd> endReached(RunProgress progress) {
    boolean stalled = progress.running() == 0 && progress.quarantined() > 0;
    stalledReports = stalled ? stalledReports + 1 : 0;
    if (stalledReports >= STALLED_REPORTS) {
      return Optional.of(RunEnd.DIVERGED);
    }
    return earlyEnd.after(progress.accuracyMin(), progress.lossMax()).map(RunEnd::of);
  }

  /** The part of the run in which all clocks ran and the burn-in was over. */
  MeasuredWindow window() {
    return MeasuredWindow.between(windowStart, windowEnd, carriedInWindow);
  }

  private void noteWindow(CounterSnapshot now, AchievedGossip carried, boolean burnInOver) {
    boolean allRunning = sum(NodeReport::running) == churn.live().cardinality();
    if (burnInOver && allRunning) {
      if (windowStart == null) {
        windowStart = now;
      }
      windowEnd = now;
      carriedInWindow = carriedInWindow.plus(carried);
    }
  }

  /** Merges the staleness of all nodes, including departed ones. */
  private StalenessPart staleness() {
    return reports.values().stream()
        .map(NodeReport::staleness)
        .reduce(goneStaleness, StalenessPart::plus);
  }

  /** Returns whether every node with learners has ended its burn-in; false for one learner. */
  private boolean isBurnInOver(StalenessPart staleness) {
    return staleness.learners() > 0
        && !reports.isEmpty()
        && reports.values().stream()
            .filter(report -> report.learners() > 0)
            .allMatch(NodeReport::burnInOver);
  }

  private Lateness lateness(Lateness ofGone, Function<NodeReport, Lateness> figure) {
    return reports.values().stream().map(figure).reduce(ofGone, Lateness::plus);
  }

  private double sum(ToDoubleFunction<NodeReport> figure) {
    return reports.values().stream().mapToDouble(figure).sum();
  }

  private double[] scored(ToDoubleFunction<LearnerScore> figure) {
    return scores.values().stream()
        .flatMap(node -> node.scores().stream())
        .filter(score -> !score.quarantined())
        .mapToDouble(figure)
        .filter(value -> !Double.isNaN(value))
        .sorted()
        .toArray();
  }

  private static double least(double[] sorted) {
    return sorted.length == 0 ? Double.NaN : sorted[0];
  }

  private static double most(double[] sorted) {
    return sorted.length == 0 ? Double.NaN : sorted[sorted.length - 1];
  }

  private static double median(double[] sorted) {
    int middle = sorted.length / 2;
    if (sorted.length == 0) {
      return Double.NaN;
    }
    return sorted.length % 2 == 1
        ? sorted[middle]
        : DoubleStream.of(sorted[middle - 1], sorted[middle]).average().orElseThrow();
  }

  private CounterSnapshot now() {
    CounterTotals totals = goneTotals.copy();
    unheard.values().forEach(totals::addAll);
    double seconds = goneSeconds;
    for (NodeReport report : reports.values()) {
      totals.addAll(report.totals());
      seconds = Math.max(seconds, report.elapsedSeconds());
    }
    return new CounterSnapshot(
        seconds,
        totals.get(LaneCounter.LEARNER_NS) / 1e9,
        totals.get(LaneCounter.STALENESS_SAMPLE_MILLIS) / 1e3,
        totals,
        !run.clock().isPaced());
  }
}
