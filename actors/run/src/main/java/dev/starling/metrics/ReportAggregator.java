package dev.starling.metrics;

import dev.starling.measure.BatchLoss;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.Lateness;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.MetricSpread;
import dev.starling.measure.ModelRanking;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.measure.RunProgressBuilder;
import dev.starling.measure.ScoredModels;
import dev.starling.measure.Spread;
import dev.starling.measure.StalenessPart;
import dev.starling.measure.StalenessSum;
import dev.starling.run.AnnealQuorum;
import dev.starling.run.AnnealVote;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.summary.EarlyStopping;
import dev.starling.summary.RunEnd;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * Aggregates {@link NodeReport}s and evaluations into a {@link RunProgress}. The coordinator of a
 * cluster and the simulator both use this class, so each figure has one definition. Does no input
 * or output; used by one thread.
 */
public final class ReportAggregator {
  private static final int STALLED_REPORTS = 8;

  private final RunDescription run;
  private final EarlyStopping earlyEnd;
  private final AnnealQuorum annealQuorum = new AnnealQuorum();
  private final RunLaw law;
  private final Map<String, NodeReport> reports = new HashMap<>();

  /** Each node's last steady report; see {@link NodeReport#isSteady}. */
  private final Map<String, NodeReport> whileRunning = new HashMap<>();

  private final Map<String, ScoredModels> scores = new HashMap<>();
  private final ModelRanking ranking = new ModelRanking();

  /** Nodes whose latest scores early stopping has already counted. */
  private final Set<String> countedScores = new HashSet<>();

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
  private int stalledReports;
  private int samples;

  public ReportAggregator(RunDescription run) {
    this.run = run;
    earlyEnd = new EarlyStopping(run.limits());
    law = RunLaw.of(run);
  }

  public AnnealQuorum annealQuorum() {
    return annealQuorum;
  }

  /**
   * Counts a vote among the live learners that had not diverged at their latest evaluation, and
   * returns whether the vote has decided the anneal.
   */
  public boolean countVote(AnnealVote vote, BitSet live) {
    BitSet diverged = new BitSet();
    scores.values().stream()
        .flatMap(node -> node.scores().stream())
        .filter(LearnerScore::quarantined)
        .forEach(score -> diverged.set(score.learner()));
    return annealQuorum.count(vote, live, diverged::get);
  }

  public void add(NodeReport report) {
    if (!gone.contains(report.node())) {
      reports.put(report.node(), report);
      whileRunning.merge(report.node(), report, ReportAggregator::toDiagnose);
    }
  }

  private static NodeReport toDiagnose(NodeReport kept, NodeReport latest) {
    boolean hasStarted = kept.activities().stream().anyMatch(learner -> learner.seconds() > 0);
    return hasStarted && !latest.isSteady() ? kept : latest;
  }

  /**
   * Replaces a node's scores on the validation set.
   *
   * @param setSize number of samples evaluated; 0 if unknown
   */
  public void add(String node, ScoredModels scored, int setSize) {
    if (!gone.contains(node)) {
      forgetOthers(scores.put(node, scored), scored.scores());
      countedScores.remove(node);
      samples = Math.max(samples, setSize);
      for (LearnerScore each : scored.scores()) {
        ranking.add(
            each.learner(), each.accuracy(), each.loss(), each.updates(), each.quarantined());
      }
    }
  }

  /** Removes from the ranking the learners that the node no longer hosts. */
  private void forgetOthers(ScoredModels before, List<LearnerScore> now) {
    if (before != null) {
      Set<Integer> hosted = now.stream().map(LearnerScore::learner).collect(Collectors.toSet());
      before.scores().stream()
          .map(LearnerScore::learner)
          .filter(learner -> !hosted.contains(learner))
          .forEach(ranking::forget);
    }
  }

  /** Removes a departed node; the counts of its last report stay in the totals. */
  public void forget(String node) {
    gone.add(node);
    forgetOthers(scores.remove(node), List.of());
    countedScores.remove(node);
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
  public void welcome(String node) {
    gone.remove(node);
  }

  /**
   * Adds a node's counts from a former coordinator's backup. They apply until the node reports, and
   * for good if it departs first.
   */
  public void expect(String address, CounterTotals counted) {
    unheard.put(address, counted.withoutDraws());
  }

  /** Drops the backed-up counts of a node that now reports for itself. */
  public void hearFrom(String address) {
    unheard.remove(address);
  }

  /** Keeps the backed-up counts of a departed node for good; see {@link #expect}. */
  public void giveUp(String address) {
    CounterTotals counted = unheard.remove(address);
    if (counted != null) {
      goneTotals.addAll(counted);
    }
  }

  /** Adds the counts of nodes that departed under a former coordinator. */
  public void addGone(CounterTotals counted) {
    goneTotals.addAll(counted.withoutDraws());
  }

  /** Returns the totals of all departed nodes. */
  public CounterTotals countedByGone() {
    return goneTotals.copy();
  }

  /** Returns the totals of a node's last report. */
  public CounterTotals counted(String node) {
    return latest(node).map(NodeReport::totals).orElseGet(CounterTotals::none);
  }

  /** Returns a node's last report. */
  public Optional<NodeReport> latest(String node) {
    return Optional.ofNullable(reports.get(node));
  }

  /** Returns the last result of {@link #progress}. */
  public Optional<RunProgress> latestProgress() {
    return Optional.ofNullable(latestProgress);
  }

  /** Returns the progress, assuming that every learner is on a node that has reported. */
  public RunProgress progress() {
    return progress(Long.MAX_VALUE);
  }

  /**
   * Returns the progress, with rates since the last call.
   *
   * @param leastUnheard fewest updates among the learners for which no node reports
   */
  public RunProgress progress(long leastUnheard) {
    CounterSnapshot now = now();
    // A resumed run starts with the counts of its earlier parts, so its first report has no rates.
    CounterSnapshot first = run.checkpoints().isResumed() ? now : CounterSnapshot.ZERO;
    CounterSnapshot before = previous == null ? first : previous;
    previous = now;
    double updateRate = now.updateRateSince(before);
    double gossipRate = now.gossipRateSince(before);
    LearnerGauges gauges = sum(NodeReport::gauges, LearnerGauges.NONE, LearnerGauges::plus);
    long updatesMin = Math.min(leastUnheard, gauges.updatesMin());
    // Under the nodes' controllers gossip is not uniform, so their own prediction applies.
    double controlled = now.totals().since(before.totals()).controlledPrediction();
    boolean isControlled = now.totals().isControlledBetweenMachines();
    double longUpdateRate = updateRate / now.totals().since(before.totals()).updateLength();
    RunLaw amongLive = law.among(gauges.learners());
    StalenessPart staleness = sum(NodeReport::staleness, goneStaleness, StalenessPart::plus);
    double stalenessRecent = staleness.sum().meanSince(previousSum);
    double stalenessSteps =
        staleness.sum().meanVersionsSince(previousSum) * run.steps().perUpdate();
    previousSum = staleness.sum();
    List<LearnerActivity> activities =
        whileRunning.values().stream().flatMap(report -> report.activities().stream()).toList();
    double[] byHolder =
        whileRunning.values().stream()
            .map(NodeReport::staleness)
            .reduce(goneStaleness, StalenessPart::plus)
            .byHolder();
    // DP-SGD discloses no loss, and of all stages only the last one has a loss.
    boolean hasBatchLoss = !run.privacy().isEnabled() && !run.isStaged();
    RunProgressBuilder progress =
        RunProgress.builder(now, gauges)
            .nodes(reports.size())
            .anneal(annealQuorum.decided())
            .updatesMin(updatesMin == Long.MAX_VALUE ? 0 : updatesMin)
            .updateRate(updateRate)
            .gossipRate(gossipRate)
            .trainingLoss(
                hasBatchLoss ? BatchLoss.mean(now.totals().since(before.totals())) : Double.NaN)
            .gossipRateRequired(
                isControlled ? Double.NaN : amongLive.requiredGossipRate(longUpdateRate))
            .burnInOver(isBurnInOver(staleness))
            .staleness(staleness.summary())
            .stalenessLaw(
                isControlled ? controlled : amongLive.staleness(longUpdateRate, gossipRate))
            .stalenessLocal(now.localStalenessSince(before))
            .stalenessRecent(stalenessRecent)
            .stalenessSteps(stalenessSteps)
            .updateLateness(sum(NodeReport::updateLateness, goneUpdateLateness, Lateness::plus))
            .tickLateness(sum(NodeReport::tickLateness, goneTickLateness, Lateness::plus))
            .memory(sum(NodeReport::memory, NodeMemory.NONE, NodeMemory::plus))
            .stalest(LearnerDiagnosis.stalest(activities, byHolder))
            .slowest(LearnerDiagnosis.slowest(activities, byHolder))
            .worst(ranking.worst(samples))
            .laneBusy(
                reports.values().stream()
                    .map(NodeReport::laneBusy)
                    .flatMapToDouble(DoubleStream::of)
                    .toArray());
    addScores(progress);
    latestProgress = progress.build();
    return latestProgress;
  }

  /** Sets the figures of the last evaluation. */
  private void addScores(RunProgressBuilder progress) {
    List<LearnerScore> scored =
        scores.values().stream().flatMap(node -> node.scores().stream()).toList();
    Spread accuracy = Spread.of(scored, LearnerScore::accuracy);
    Spread loss = Spread.of(scored, LearnerScore::loss);
    if (accuracy != null) {
      progress
          .accuracyMin(accuracy.min())
          .accuracyMedian(accuracy.median())
          .accuracyMax(accuracy.max())
          .accuracyMean(Spread.mean(scored, LearnerScore::accuracy));
    }
    if (loss != null) {
      progress
          .lossMin(loss.min())
          .lossMedian(loss.median())
          .lossMax(loss.max())
          .lossMean(Spread.mean(scored, LearnerScore::loss));
    }
    progress.metrics(MetricSpread.of(scored));
    progress.consensusRms(
        scores.values().stream()
            .map(ScoredModels::consensus)
            .reduce(ConsensusMoments.NONE, ConsensusMoments::plus)
            .rms());
  }

  /**
   * Returns the reason to end a real-time run after this progress, if there is one. Besides early
   * stopping, a run ends if only diverged learners were left for several reports in a row.
   */
  public Optional<RunEnd> endReached(RunProgress progress) {
    boolean stalled = progress.running() == 0 && progress.quarantined() > 0;
    stalledReports = stalled ? stalledReports + 1 : 0;
    return stalledReports >= STALLED_REPORTS ? Optional.of(RunEnd.DIVERGED) : earlyStop(progress);
  }

  /**
   * Whether a learner has finished under a shared limit, and the hosts' counts confirm the limit. A
   * learner that restarted or is cut off knows fewer updates, and must not make up the rest alone.
   */
  private boolean isSharedLimitReached(RunProgress progress) {
    return run.limits().areUpdatesShared()
        && progress.running() < progress.learners()
        && progress.quarantined() == 0
        && progress.updatesTotal() / run.learners()
            >= progress.anneal().shorten(run.limits().updates());
  }

  /** Returns why the run ends before all learners have finished; call once per progress. */
  public Optional<RunEnd> earlyStop(RunProgress progress) {
    if (isSharedLimitReached(progress)) {
      return Optional.of(RunEnd.UPDATES);
    }
    // Reports can be more frequent than evaluations, and an old score must not use up the patience.
    double monitored = Double.NaN;
    if (countedScores.isEmpty()) {
      monitored = progress.worstScore(run.limits().monitor());
      countedScores.addAll(scores.keySet());
    }
    return earlyEnd.after(progress.worstScore(run.limits().until().criterion()), monitored);
  }

  /** Returns whether every node with learners has ended its burn-in; false for one learner. */
  private boolean isBurnInOver(StalenessPart staleness) {
    return staleness.learners() > 0
        && reports.values().stream().anyMatch(NodeReport::burnInOver)
        && reports.values().stream().allMatch(each -> each.burnInOver() || each.learners() == 0);
  }

  private <T> T sum(Function<NodeReport, T> figure, T initial, BinaryOperator<T> plus) {
    return reports.values().stream().map(figure).reduce(initial, plus);
  }

  private CounterSnapshot now() {
    CounterTotals absent = goneTotals.copy();
    unheard.values().forEach(absent::addAll);
    return sum(
        NodeReport::counts,
        CounterSnapshot.ofLanes(goneSeconds, absent, false),
        CounterSnapshot::plus);
  }
}
