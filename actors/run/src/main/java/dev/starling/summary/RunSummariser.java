package dev.starling.summary;

import dev.starling.baseline.Baselines;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.MeasuredWindow;
import dev.starling.measure.StalenessSummary;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;

/**
 * Derives the keys of {@code summary.json} from a {@link RunMeasurements}. Both hosts use this
 * class, so each key has one definition. Diverged learners are left out of accuracy and loss.
 */
public final class RunSummariser {
  /** With fewer updates per learner in the window, staleness is flagged as {@code tooShort}. */
  private static final double ENOUGH_UPDATES = 500;

  /** Above this ratio of the fastest to the slowest learner, the prediction is an upper bound. */
  private static final double EVEN_RATES = 1.05;

  private static final double NS_PER_SECOND = 1e9;
  private static final double NS_PER_MICRO = 1e3;

  private final RunMeasurements measured;
  private final RunDescription run;
  private final RunLaw law;
  private final CounterTotals totals;
  private final MeasuredWindow window;
  private final RunMeasurements.Host host;

  private RunSummariser(RunMeasurements measured) {
    this.measured = measured;
    run = measured.run();
    law = RunLaw.of(run);
    totals = measured.totals();
    window = measured.window();
    host = measured.host();
  }

  /**
   * Returns the summary, without the sections that need the saved model or the metrics rows.
   *
   * @param version the version of Starling
   * @param worstSecondsTo80 null if the worst learner never reached 80 % validation accuracy
   * @param baselines null if they were not computed
   */
  public static RunSummary summarise(
      RunMeasurements measured, String version, Double worstSecondsTo80, Baselines baselines) {
    return new RunSummariser(measured).summary(version, worstSecondsTo80, baselines);
  }

  private RunSummary summary(String version, Double worstSecondsTo80, Baselines baselines) {
    return RunSummary.builder(identity(version))
        .accuracy(AccuracySummary.of(testSpread(LearnerScore::accuracy), worstSecondsTo80))
        .loss(testSpread(LearnerScore::loss))
        .consensus(new ConsensusSummary(measured.consensusRms()))
        .stages(stages())
        .bounds(BaselineSummary.of(baselines))
        .updates(updates())
        .gossip(law.gossips() ? gossip() : null)
        .staleness(measured.hasStaleness() ? staleness() : null)
        .divergence(divergence())
        .lanes(host.isRealTime() && !window.isEmpty() ? lanes() : null)
        .checkpoints(host.isRealTime() && run.checkpoints().isOn() ? checkpoints() : null)
        .memory(host.memory())
        .churn(host.churn())
        .departures(host.departures())
        .arrivals(host.arrivals())
        .returns(host.returns())
        .outages(host.outages())
        .unlisted(host.unlisted())
        .build();
  }

  private RunIdentity identity(String version) {
    return new RunIdentity(
        run.id(),
        run.seed(),
        version,
        host.name(),
        run.learners(),
        host.nodes(),
        measured.seconds(),
        measured.updatesMin(),
        measured.end().word(),
        run.data().source(),
        run.model(),
        run.data().placement().isLocal()
            ? run.data().split() + " of each node's own data"
            : run.data().split(),
        run.clock().kind(),
        run.gossip().algorithmName(),
        run.topology());
  }

  private Spread testSpread(ToDoubleFunction<LearnerScore> figure) {
    return Spread.of(
        measured.test().stream()
            .filter(score -> !score.quarantined())
            .mapToDouble(figure)
            .toArray());
  }

  private StagesSummary stages() {
    double[] delays = new double[run.learners()];
    Arrays.fill(delays, Double.NaN);
    measured.validation().forEach(score -> delays[score.learner()] = score.passDelay());
    return StagesSummary.of(run.stages(), delays);
  }

  private UpdateSummary updates() {
    // The updates that a node made between its last report and its loss are not in the totals, but
    // may survive in the learners' own counts.
    long ofLearners = measured.validation().stream().mapToLong(LearnerScore::updates).sum();
    LatenessMillis lateness = host.updateLateness();
    return new UpdateSummary(
        Math.max(totals.get(LearnerCounter.UPDATES), ofLearners),
        measured.updateRate(),
        configuredUpdateRate(),
        lateness == null ? null : (Double) lateness.p99(),
        lateness,
        LaggingLearner.of(measured.slowest()));
  }

  /**
   * Returns the mean rate of the paced clocks; null if they are not paced or their rates change.
   */
  private Double configuredUpdateRate() {
    if (!run.clock().isPaced() || run.churn().changesSpeeds()) {
      return null;
    }
    double sum = 0;
    for (int learner = 0; learner < run.learners(); learner++) {
      sum += run.clock().speedOf(learner, run.learners());
    }
    return run.clock().updateRate() * sum / run.learners();
  }

  private GossipSummary gossip() {
    boolean hasConfiguredRate = run.gossip().isFixedRate() && !run.gossip().isByUpdates();
    return new GossipSummary(
        measured.gossipRate(),
        hasConfiguredRate ? run.gossip().rate() : null,
        law.requiredGossipRate(measured.updateRate()),
        totals.get(LearnerCounter.PUSHES_SENT),
        totals.get(LearnerCounter.PUSHES_MIXED),
        totals.get(LearnerCounter.PUSHES_PARTIAL),
        totals.pushesLost(),
        totals.get(LearnerCounter.PUSHES_BUSY),
        totals.droppedByReason(),
        totals.get(LaneCounter.BYTES_SENT),
        host.pushLateness(),
        Clamp.everHeld(window.isEmpty() ? measured.carried() : window.carried()),
        Packing.of(
            totals.get(LearnerCounter.PUSHES_PACKED), totals.get(LearnerCounter.UPDATES_SLOWED)));
  }

  private MeasuredStaleness staleness() {
    StalenessSummary exact = measured.staleness();
    boolean ratesDiffer =
        run.clock().speeds().stream().distinct().count() > 1
            || measured.updatesMax() > EVEN_RATES * measured.updatesMin();
    return new MeasuredStaleness(
        exact.mean(),
        exact.standardError(),
        exact.p50(),
        exact.p99(),
        exact.rows() == 0 ? null : (Double) (double) exact.max(),
        exact.worstHolder(),
        law.staleness(measured.updateRate(), measured.gossipRate()),
        ratesDiffer,
        run.gossip().hasTarget() ? run.gossip().stalenessTarget() : null,
        exact.coverage(),
        exact.windowNs() / NS_PER_SECOND,
        window.isEmpty() ? measured.stalenessLocal() : window.stalenessLocal(),
        !measured.isBurnInOver() || window.updatesPerLearner() < ENOUGH_UPDATES,
        exact.neverHeard(),
        InformationAge.of(
            exact.age(), law.staleness(1, measured.gossipRate()), run.measuring().gridSeconds()),
        LaggingLearner.of(measured.stalest()));
  }

  private DivergenceSummary divergence() {
    return DivergenceSummary.of(
        measured.test().stream()
            .filter(LearnerScore::quarantined)
            .map(LearnerScore::learner)
            .map(id -> new DivergenceSummary.Diverged(id, host.nodeOfLearner().get(id)))
            .toList(),
        totals.get(LearnerCounter.QUARANTINES));
  }

  private LaneShares lanes() {
    return new LaneShares(
        host.lanes(),
        laneShare(LaneCounter.STEP_NS),
        laneShare(LaneCounter.POLL_NS),
        laneShare(LaneCounter.SEND_NS),
        laneShare(LaneCounter.EVALUATION_NS),
        laneShare(LaneCounter.IDLE_NS) + laneShare(LaneCounter.HELD_BACK_NS));
  }

  private double laneShare(LaneCounter timeNs) {
    return window.totals().get(timeNs) / (double) window.totals().get(LaneCounter.LANE_NS);
  }

  private CheckpointSummary checkpoints() {
    long taken = totals.get(LaneCounter.CHECKPOINTS);
    return new CheckpointSummary(
        taken,
        totals.get(LaneCounter.CHECKPOINT_BYTES) / (double) taken,
        totals.get(LaneCounter.CHECKPOINT_NS) / NS_PER_MICRO / taken,
        totals.get(LaneCounter.CHECKPOINTS_SKIPPED),
        totals.get(LaneCounter.CHECKPOINTS_FAILED));
  }
}
