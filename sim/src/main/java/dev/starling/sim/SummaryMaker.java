package dev.starling.sim;

import dev.starling.baseline.Baselines;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.measure.StalenessSummary;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.rundir.StalenessDetail;
import dev.starling.summary.AccuracySummary;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.ChurnSummary;
import dev.starling.summary.Clamp;
import dev.starling.summary.ConsensusSummary;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.MeasuredRun;
import dev.starling.summary.Packing;
import dev.starling.summary.RunSummary;
import dev.starling.summary.Spread;
import dev.starling.summary.StagesSummary;
import dev.starling.summary.UpdateSummary;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Puts what was measured in virtual time under the documented keys, by the same rules as for a run
 * in real time. Used by one thread.
 */
final class SummaryMaker {
  private final VirtualOutcome outcome;
  private final RunDescription run;
  private final MeasuredRun measured;

  SummaryMaker(VirtualOutcome outcome) {
    this.outcome = outcome;
    run = outcome.run();
    measured =
        new MeasuredRun(
            run,
            hasWindow()
                ? outcome.window().updateRate()
                : overall(outcome.counters().get(LearnerCounter.UPDATES)),
            hasWindow()
                ? outcome.window().gossipRate()
                : overall(outcome.counters().get(LearnerCounter.PUSHES_MIXED)),
            outcome.window().updatesPerLearner(),
            outcome.learners().stream().mapToLong(LearnerResult::updates).min().orElse(0),
            outcome.learners().stream().mapToLong(LearnerResult::updates).max().orElse(0));
  }

  RunSummary summary(String version, Double worstSecondsTo80, Baselines bounds) {
    return RunSummary.builder(
            measured.identity(version, "virtual", 1, outcome.seconds(), outcome.exit().word()))
        .accuracy(
            AccuracySummary.of(spread(learner -> learner.test().accuracy()), worstSecondsTo80))
        .loss(spread(learner -> learner.test().loss()))
        .consensus(new ConsensusSummary(outcome.consensusRms()))
        .bounds(BaselineSummary.of(bounds))
        .updates(updates())
        .gossip(RunLaw.of(run).gossips() ? gossip() : null)
        .staleness(
            run.isStaged()
                ? null
                : measured.staleness(
                    outcome.staleness(),
                    hasWindow() ? outcome.window().stalenessLocal() : null,
                    outcome.stalest()))
        .divergence(
            DivergenceSummary.of(
                outcome.learners().stream()
                    .filter(LearnerResult::hasDiverged)
                    .map(learner -> new DivergenceSummary.Diverged(learner.learner(), null))
                    .toList(),
                outcome.counters().get(LearnerCounter.QUARANTINES)))
        .churn(churn())
        .stages(
            StagesSummary.of(
                run.stages(),
                outcome.learners().stream().mapToDouble(LearnerResult::passDelay).toArray()))
        .build();
  }

  private Spread spread(ToDoubleFunction<LearnerResult> figure) {
    return Spread.of(
        outcome.learners().stream()
            .filter(learner -> !learner.hasDiverged())
            .mapToDouble(figure)
            .toArray());
  }

  private ChurnSummary churn() {
    ChurnSummary churn = outcome.churn();
    return churn.departures() == 0 ? null : churn;
  }

  private UpdateSummary updates() {
    return new UpdateSummary(
        outcome.counters().get(LearnerCounter.UPDATES),
        measured.updateRate(),
        measured.configuredUpdateRate(),
        null,
        null,
        LaggingLearner.of(outcome.slowest()));
  }

  private GossipSummary gossip() {
    LearnerCounters counters = outcome.counters();
    return new GossipSummary(
        measured.gossipRate(),
        measured.configuredGossipRate(),
        measured.requiredGossipRate(),
        outcome.network().sent(),
        counters.get(LearnerCounter.PUSHES_MIXED),
        counters.get(LearnerCounter.PUSHES_PARTIAL),
        outcome.network().lost(),
        counters.get(LearnerCounter.PUSHES_BUSY),
        dropped(),
        outcome.network().bytes(),
        null,
        Clamp.everHeld(outcome.carried()),
        Packing.of(
            counters.get(LearnerCounter.PUSHES_PACKED),
            counters.get(LearnerCounter.UPDATES_SLOWED)));
  }

  private Map<String, Long> dropped() {
    LearnerCounters counters = outcome.counters();
    Map<String, Long> dropped = new TreeMap<>();
    dropped.put("absent", outcome.network().framesAbsent());
    dropped.put("fault", outcome.network().framesFaulty());
    dropped.put("insane", counters.get(LearnerCounter.FRAMES_INSANE));
    dropped.put(
        "misfit",
        counters.framesRefused()
            - counters.get(LearnerCounter.FRAMES_INSANE)
            - counters.get(LearnerCounter.FRAMES_AFTER_STOP));
    dropped.put("stopped", counters.get(LearnerCounter.FRAMES_AFTER_STOP));
    dropped.put("withheld", outcome.network().framesWithheld());
    dropped.values().removeIf(frames -> frames == 0);
    return dropped;
  }

  StalenessDetail stalenessDetail() {
    StalenessSummary exact = outcome.staleness();
    return run.learners() == 1 || run.isStaged()
        ? null
        : StalenessDetail.of(
            run,
            exact.shares(),
            exact.age(),
            outcome.links().get(),
            measured.updateRate(),
            measured.gossipRate());
  }

  private boolean hasWindow() {
    return outcome.window().seconds() > 0;
  }

  private double overall(long total) {
    return total / (outcome.seconds() * run.learners());
  }
}
