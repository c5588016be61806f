package dev.starling.ops.results;

import dev.starling.baseline.Baselines;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.messages.Lateness;
import dev.starling.cluster.messages.NodeMemory;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.cluster.messages.RunResult;
import dev.starling.learning.message.Counter;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.LinkTable;
import dev.starling.measure.StalenessSummary;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.SplitTable;
import dev.starling.rundir.StalenessDetail;
import dev.starling.summary.AccuracySummary;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.CheckpointSummary;
import dev.starling.summary.Clamp;
import dev.starling.summary.ConsensusSummary;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.LaneShares;
import dev.starling.summary.LatenessMillis;
import dev.starling.summary.MeasuredRun;
import dev.starling.summary.MemorySummary;
import dev.starling.summary.Packing;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Spread;
import dev.starling.summary.StagesSummary;
import dev.starling.summary.UpdateSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * What came of a run on a cluster: puts what the coordinator measured under the documented keys of
 * the summary. Rates and staleness are those of the measured window. For a run too short to have
 * one they are those of the whole run, and the summary says so. Learners in quarantine have no
 * score. Does no input or output; used by one thread.
 */
public final class ClusterOutcome implements Outcome {
  private static final double NS_PER_MS = 1e6;
  private static final double NS_PER_MICRO = 1e3;

  private final RunDescription run;
  private final RunResult result;
  private final RunProgress last;
  private final LinkTable links;
  private final MeasuredRun measured;

  public ClusterOutcome(RunDescription run, RunResult result, LinkTable links) {
    this.run = run;
    this.result = result;
    this.links = links;
    last = result.progress();
    measured =
        new MeasuredRun(
            run,
            hasWindow() ? result.window().updateRate() : overall(LearnerCounter.UPDATES),
            hasWindow() ? result.window().gossipRate() : overall(LearnerCounter.PUSHES_MIXED),
            last.staleness().burnInOver() ? result.window().updatesPerLearner() : 0,
            last.updatesMin(),
            last.updatesMax());
  }

  @Override
  public double seconds() {
    return result.seconds();
  }

  @Override
  public List<LearnerScore> validation() {
    return result.validation();
  }

  @Override
  public List<LearnerScore> test() {
    return result.test();
  }

  @Override
  public RunSummary summary(String version, Double worstSecondsTo80, Baselines bounds) {
    return RunSummary.builder(
            measured.identity(
                version, "cluster", last.nodes(), result.seconds(), exit(result.end())))
        .accuracy(
            AccuracySummary.of(spread(result.test(), LearnerScore::accuracy), worstSecondsTo80))
        .loss(spread(result.test(), LearnerScore::loss))
        .consensus(run.isStaged() ? null : new ConsensusSummary(result.consensusRms()))
        .stages(StagesSummary.of(run.stages(), passDelays()))
        .bounds(BaselineSummary.of(bounds))
        .updates(updates())
        .gossip(RunLaw.of(run).gossips() ? gossip() : null)
        .staleness(
            run.isStaged()
                ? null
                : measured.staleness(
                    last.staleness().exact(),
                    hasWindow() ? result.window().stalenessLocal() : last.stalenessLocal(),
                    last.stalest()))
        .divergence(
            DivergenceSummary.of(
                result.test().stream()
                    .filter(LearnerScore::quarantined)
                    .map(score -> new DivergenceSummary.Diverged(score.learner(), home(score)))
                    .toList(),
                total(LearnerCounter.QUARANTINES)))
        .memory(memory())
        .lanes(lanes())
        .checkpoints(checkpoints())
        .departures(MembershipSummary.departures(result.membershipEvents()))
        .arrivals(MembershipSummary.arrivals(result.membershipEvents()))
        .returns(MembershipSummary.returns(result.membershipEvents()))
        .outages(MembershipSummary.outages(result.membershipEvents()))
        .unlisted(MembershipSummary.unlisted(result.membershipEvents()))
        .build();
  }

  @Override
  public StalenessDetail stalenessDetail() {
    StalenessSummary exact = last.staleness().exact();
    return run.learners() == 1 || run.isStaged()
        ? null
        : StalenessDetail.of(
            run, exact.shares(), exact.age(), links, measured.updateRate(), measured.gossipRate());
  }

  @Override
  public boolean hasDiverged() {
    return result.end() == RunResult.End.DIVERGED
        || result.test().stream().anyMatch(LearnerScore::quarantined);
  }

  @Override
  public List<LearnerRow> learnerRows(SplitTable split) {
    List<LearnerRow> rows = new ArrayList<>();
    double[] staleness = last.staleness().exact().byHolder();
    for (int i = 0; i < result.test().size(); i++) {
      LearnerScore test = result.test().get(i);
      rows.add(
          new LearnerRow(
              test.learner(),
              split == null ? null : (Long) split.total(test.learner()),
              test.updates(),
              result.validation().get(i).accuracy(),
              test.accuracy(),
              test.loss(),
              test.learner() < staleness.length ? (Double) staleness[test.learner()] : null,
              state(test)));
    }
    return rows;
  }

  private double[] passDelays() {
    double[] delays = new double[run.learners()];
    Arrays.fill(delays, Double.NaN);
    result.validation().forEach(score -> delays[score.learner()] = score.passDelay());
    return delays;
  }

  private String home(LearnerScore score) {
    return result.nodes().size() > 1 ? result.homeOf(score.learner()).orElse(null) : null;
  }

  private String state(LearnerScore score) {
    if (score.quarantined()) {
      return "diverged";
    }
    long limit = run.limits().updates();
    return limit > 0 && score.updates() >= limit ? "finished" : "stopped";
  }

  @Override
  public Optional<RunHashes> hashes() {
    return Optional.empty();
  }

  @Override
  public Optional<DrawHashes> draws() {
    return Optional.of(DrawHashes.of(last.totals(), last.learners(), run.learners(), haveMoved()));
  }

  /** Whether a learner may live as another than it began. */
  private boolean haveMoved() {
    MembershipEvents membershipEvents = result.membershipEvents();
    return !membershipEvents.returns().isEmpty()
        || membershipEvents.missingCount() > 0
        || run.checkpoints().isResumed()
        || run.churn().changesLearners();
  }

  private static String exit(RunResult.End end) {
    return switch (end) {
      case UPDATES -> "updates";
      case SECONDS -> "seconds";
      case ACCURACY -> "until";
      case PATIENCE -> "patience";
      case STOPPED -> "interrupted";
      case DIVERGED -> "failed";
    };
  }

  private static Spread spread(List<LearnerScore> scores, ToDoubleFunction<LearnerScore> figure) {
    return Spread.of(
        scores.stream().filter(score -> !score.quarantined()).mapToDouble(figure).toArray());
  }

  private CheckpointSummary checkpoints() {
    double taken = total(LaneCounter.CHECKPOINTS);
    return run.checkpoints().isOn()
        ? new CheckpointSummary(
            total(LaneCounter.CHECKPOINTS),
            total(LaneCounter.CHECKPOINT_BYTES) / taken,
            total(LaneCounter.CHECKPOINT_NS) / NS_PER_MICRO / taken,
            total(LaneCounter.CHECKPOINTS_SKIPPED),
            total(LaneCounter.CHECKPOINTS_FAILED))
        : null;
  }

  private LaneShares lanes() {
    return hasWindow()
        ? new LaneShares(
            last.lanes(),
            laneShare(LaneCounter.STEP_NS),
            laneShare(LaneCounter.POLL_NS),
            laneShare(LaneCounter.SEND_NS),
            laneShare(LaneCounter.EVALUATION_NS),
            laneShare(LaneCounter.IDLE_NS) + laneShare(LaneCounter.HELD_BACK_NS))
        : null;
  }

  private double laneShare(LaneCounter timeNs) {
    CounterTotals totals = result.window().totals();
    return totals.get(timeNs) / (double) totals.get(LaneCounter.LANE_NS);
  }

  /**
   * As nodes reported them, and at least as many as the learners have: what a node did between its
   * last report and its loss is known only by the models that it had sent.
   */
  private long updatesMade() {
    long ofLearners = result.validation().stream().mapToLong(LearnerScore::updates).sum();
    return Math.max(total(LearnerCounter.UPDATES), ofLearners);
  }

  private UpdateSummary updates() {
    boolean paced = run.clock().isPaced();
    return new UpdateSummary(
        updatesMade(),
        measured.updateRate(),
        measured.configuredUpdateRate(),
        paced ? last.updateLateness().p99Ns() / NS_PER_MS : null,
        paced ? lateness(last.updateLateness()) : null,
        LaggingLearner.of(last.slowest()));
  }

  private GossipSummary gossip() {
    PushTotals totals = PushTotals.of(last.totals());
    return new GossipSummary(
        measured.gossipRate(),
        measured.configuredGossipRate(),
        measured.requiredGossipRate(),
        totals.sent(),
        totals.mixed(),
        totals.partial(),
        totals.lost(),
        totals.busy(),
        totals.dropped(),
        totals.bytes(),
        lateness(last.tickLateness()),
        Clamp.everHeld(hasWindow() ? result.window().carried() : last.carried()),
        Packing.of(
            last.totals().get(LearnerCounter.PUSHES_PACKED),
            last.totals().get(LearnerCounter.UPDATES_SLOWED)));
  }

  private static LatenessMillis lateness(Lateness late) {
    return new LatenessMillis(
        late.p50Ns() / NS_PER_MS, late.p99Ns() / NS_PER_MS, late.maxNs() / NS_PER_MS);
  }

  private MemorySummary memory() {
    NodeMemory taken = last.memory();
    double learners = run.learners();
    return taken.equals(NodeMemory.NONE)
        ? null
        : new MemorySummary(
            taken.heapBytes() == 0 ? null : (Double) (taken.heapBytes() / learners),
            taken.offHeapBytes() / learners,
            taken.logBytes() / learners,
            taken.heapBytes(),
            taken.offHeapBytes(),
            taken.logBytes());
  }

  private boolean hasWindow() {
    return result.window().seconds() > 0;
  }

  private double overall(Counter tally) {
    return total(tally) / (result.seconds() * run.learners());
  }

  private long total(Counter tally) {
    return last.totals().get(tally);
  }
}
