package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.starling.cluster.node.TestRun;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.Lateness;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ModelMoments;
import dev.starling.measure.NodeReport;
import dev.starling.measure.NodeReportBuilder;
import dev.starling.measure.OwnVersions;
import dev.starling.measure.RunProgress;
import dev.starling.measure.ScoredModels;
import dev.starling.measure.StalenessGrid;
import dev.starling.measure.StalenessPart;
import dev.starling.measure.StalenessSummary;
import dev.starling.measure.Symptom;
import dev.starling.metrics.ReportAggregator;
import dev.starling.model.Criterion;
import dev.starling.run.RunDescription;
import dev.starling.run.ScoreTarget;
import dev.starling.summary.RunEnd;
import dev.starling.version.Origins;
import dev.starling.version.VersionVector;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two learners on node a and two on node b; each makes 10 updates a second and 20 pushes. */
class ReportAggregatorTest {
  private static final int LEARNERS = 4;

  private final RunDescription run =
      TestRun.describe("ledger", LEARNERS, "digits", TestRun.limits(0, 60), TestRun.paced(10));
  private final ReportAggregator statistics = new ReportAggregator(run);

  @Test
  void shouldCountAgainstThePatienceOnlyWhenEveryNodeHasEvaluatedAgain() {
    ReportAggregator patient =
        new ReportAggregator(
            run.withLimits(
                new RunDescription.Limits(
                    0, 60, ScoreTarget.NONE, 2, false, false, Criterion.LOSS)));
    ScoredModels same =
        new ScoredModels(List.of(new LearnerScore(0, 10, 0.5, 0.8, false)), ConsensusMoments.NONE);
    patient.add(report("a", 1, 2, 2));
    patient.add(report("b", 1, 2, 2));
    for (int evaluationOfB = 0; evaluationOfB < 2; evaluationOfB++) {
      patient.add("b", same, 100);
      for (int report = 0; report < 5; report++) {
        patient.add("a", same, 100);
        assertThat(patient.endReached(patient.progress())).isEmpty();
      }
    }

    patient.forget("b");

    assertThat(patient.endReached(patient.progress())).contains(RunEnd.PATIENCE);
  }

  @Test
  void shouldAddUpWhatTheNodesReport() {
    statistics.add(report("a", 1, 2, 2));
    statistics.add(report("b", 1, 2, 2));
    RunProgress progress = statistics.progress();
    assertThat(progress.nodes()).isEqualTo(2);
    assertThat(progress.learners()).isEqualTo(4);
    assertThat(progress.lanes()).isEqualTo(2);
    assertThat(progress.updateRate()).isCloseTo(10, within(1e-9));
    assertThat(progress.gossipRate()).isCloseTo(20, within(1e-9));
  }

  @Test
  void shouldEndUnderASharedLimitOnceALearnerHasFinishedAndTheTotalIsReached() {
    ReportAggregator shared =
        new ReportAggregator(
            run.withLimits(
                new RunDescription.Limits(
                    100, 0, ScoreTarget.NONE, 0, true, false, Criterion.LOSS)));
    shared.add(report("a", 5, 2, 9));
    shared.add(finished(report("b", 5, 2, 30)));
    assertThat(shared.endReached(shared.progress())).as("390 of 400 updates").isEmpty();

    shared.add(report("a", 6, 2, 10));
    shared.add(report("b", 6, 2, 30));
    assertThat(shared.endReached(shared.progress())).as("nobody has finished").isEmpty();

    shared.add(finished(report("b", 7, 2, 30)));
    assertThat(shared.endReached(shared.progress())).contains(RunEnd.UPDATES);
  }

  @Test
  void shouldNotMindThatNodesReportAtDifferentTimes() {
    statistics.add(report("a", 1.0, 2, 2.0));
    statistics.add(report("b", 1.9, 2, 3.8));
    assertThat(statistics.progress().updateRate()).isCloseTo(10, within(1e-9));
    statistics.add(report("a", 2.8, 2, 5.6));
    statistics.add(report("b", 2.9, 2, 5.8));
    assertThat(statistics.progress().updateRate()).isCloseTo(10, within(1e-9));
    assertThat(statistics.progress().elapsedSeconds()).isEqualTo(2.9);
  }

  @Test
  void shouldHearANodeThatComesBackUnderItsName() {
    statistics.add(report("a", 10, 2, 20));
    statistics.forget("a");
    statistics.welcome("a");
    statistics.add(report("a", 5, 2, 10));
    RunProgress progress = statistics.progress();
    assertThat(progress.totals().get(LearnerCounter.UPDATES))
        .as("of 20 and 10 seconds")
        .isEqualTo(300);
    assertThat(progress.nodes()).isEqualTo(1);
  }

  @Test
  void shouldKeepCountingWhatANodeHadDoneThatHasGone() {
    statistics.add(report("a", 10, 2, 20));
    statistics.add(report("b", 7, 2, 14));
    statistics.progress();
    statistics.forget("b");
    statistics.add(report("b", 11, 2, 22));
    statistics.add(report("a", 20, 2, 40));
    RunProgress alone = statistics.progress();
    assertThat(alone.totals().get(LearnerCounter.UPDATES))
        .as("of 40 and 14 seconds")
        .isEqualTo(540);
    assertThat(alone.updateRate()).as("of those that are left").isCloseTo(10, within(1e-9));
    assertThat(alone.learners()).isEqualTo(2);
    assertThat(alone.nodes()).isEqualTo(1);
    statistics.add(report("a", 30, 4, 70));
    RunProgress moved = statistics.progress();
    assertThat(moved.updateRate()).as("b's learners came to a at 25").isCloseTo(10, within(1e-9));
    assertThat(moved.learners()).isEqualTo(4);
  }

  @Test
  void shouldGoOnWithWhatTheCoordinatorBeforeHadHeardOfANodeThatHasGone() {
    statistics.add(report("a", 10, 2, 20));
    statistics.add(report("b", 10, 2, 20));
    statistics.forget("b");
    ReportAggregator next = new ReportAggregator(run);
    next.addGone(statistics.countedByGone());
    next.addGone(statistics.counted("a"));
    next.add(report("c", 12, 4, 8));
    assertThat(next.progress().totals().get(LearnerCounter.UPDATES))
        .as("of 20, 20 and 8 seconds")
        .isEqualTo(480);
    assertThat(next.counted("nobody").get(LearnerCounter.UPDATES)).isZero();
  }

  @Test
  void shouldCountANodeAsTheCoordinatorBeforeHadItUntilItReportsOrHasGone() {
    statistics.add(report("a", 10, 2, 20));
    statistics.add(report("b", 10, 2, 20));
    ReportAggregator next = new ReportAggregator(run);
    next.expect("host:1", statistics.counted("a"));
    next.expect("host:2", statistics.counted("b"));
    next.add(report("c", 12, 4, 8));
    long all = next.progress().totals().get(LearnerCounter.UPDATES);
    assertThat(all).as("of 20, 20 and 8 seconds").isEqualTo(480);
    next.giveUp("host:1");
    assertThat(next.progress().totals().get(LearnerCounter.UPDATES))
        .as("one has gone")
        .isEqualTo(all);
    next.hearFrom("host:2");
    next.add(report("b", 12, 2, 24));
    assertThat(next.progress().totals().get(LearnerCounter.UPDATES))
        .as("by its own report, four seconds later")
        .isEqualTo(all + 40);
  }

  @Test
  void shouldCountANodeThatComesFromThenOn() {
    statistics.add(report("a", 10, 2, 20));
    statistics.progress();
    statistics.add(report("a", 20, 2, 40));
    statistics.add(report("c", 20, 2, 5));
    assertThat(statistics.progress().updateRate()).as("since 17.5").isCloseTo(10, within(1e-9));
  }

  @Test
  void shouldForgetTheScoresOfANodeThatHasGone() {
    statistics.add(report("a", 1, 2, 2));
    statistics.add(report("b", 1, 2, 2));
    statistics.add("a", scored(0, 0.9), 1000);
    statistics.add("b", scored(2, 0.1), 1000);
    assertThat(statistics.progress().accuracyMin()).isEqualTo(0.1);
    statistics.forget("b");
    statistics.add("b", scored(2, 0.1), 1000);
    assertThat(statistics.progress().accuracyMin()).isEqualTo(0.9);
  }

  @Test
  void shouldRankNoLearnerThatHasLeftItsNode() {
    statistics.add(report("a", 1, 2, 2));
    statistics.add("a", scored(3, 0.1), 1000);
    statistics.add("a", scored(0, 0.9), 1000);
    assertThat(statistics.progress().worst().learner()).isZero();
  }

  @Test
  void shouldTellTheStalenessOfAllPairs() {
    Grids grids = new Grids();
    grids.record(0, 3);
    statistics.add(report("a", 1, 2, 2, grids.here.part()));
    statistics.add(report("b", 1, 2, 2, grids.there.part()));
    RunProgress report = statistics.progress();
    assertThat(report.burnInOver()).isTrue();
    StalenessSummary both = report.staleness();
    assertThat(both.rows()).isEqualTo(1);
    assertThat(both.mean()).isEqualTo(3);
    assertThat(both.worstHolder()).isEqualTo(3);
    assertThat(both.byHolder()).containsExactly(3, 3, 3, 3);
    assertThat(statistics.latestProgress().orElseThrow().stalenessRecent()).isEqualTo(3);
    grids.record(1, 5);
    statistics.add(report("a", 2, 2, 4, grids.here.part()));
    statistics.add(report("b", 2, 2, 4, grids.there.part()));
    RunProgress later = statistics.progress();
    assertThat(later.staleness().mean()).isEqualTo(4);
    assertThat(later.stalenessRecent()).isCloseTo(5, within(1e-9));
    statistics.forget("b");
    StalenessSummary left = statistics.progress().staleness();
    assertThat(left.mean()).as("what b had measured stays").isEqualTo(4);
    assertThat(left.latestMean()).isEqualTo(5);
  }

  @Test
  void shouldLeaveTheBurnInWhenEveryNodeWithLearnersHas() {
    statistics.add(report("a", 1, 2, 2, new Grids().here.part()));
    statistics.add(inBurnIn(report("b", 1, 2, 2, new Grids().there.part())));
    assertThat(statistics.progress().burnInOver()).isFalse();
    statistics.add(inBurnIn(report("b", 1, 0, 2, new Grids().there.part())));
    assertThat(statistics.progress().burnInOver()).isTrue();
  }

  @Test
  void shouldMeasureConsensusBetweenNodesWithOneLearnerEach() {
    statistics.add("a", scoredModel(1, 5), 0);
    assertThat(statistics.progress().consensusRms()).as("of a single model").isZero();
    statistics.add("b", scoredModel(7, -3), 0);
    statistics.add("empty", new ScoredModels(List.of(), ConsensusMoments.NONE), 0);
    // Both models are (3, 4) away from their mean.
    assertThat(statistics.progress().consensusRms()).isCloseTo(Math.sqrt(12.5), within(1e-12));
    statistics.forget("b");
    assertThat(statistics.progress().consensusRms()).as("without the lost node").isZero();
    statistics.forget("a");
    assertThat(statistics.progress().consensusRms()).as("without any model").isNaN();
  }

  @Test
  void shouldTakePercentilesOfLatenessOverTheEventsOfAllNodes() {
    Lateness punctual = new Lateness(new long[] {1_000, 2_000}, new long[] {900, 95});
    Lateness late = new Lateness(new long[] {9_000_000}, new long[] {5});
    statistics.add(measured("a", punctual, List.of()));
    statistics.add(measured("b", late, List.of()));
    RunProgress both = statistics.progress();
    statistics.forget("b");
    assertThat(
            List.of(
                both.updateLateness(), both.tickLateness(), statistics.progress().tickLateness()))
        .extracting(Lateness::p50Ns, Lateness::p99Ns, Lateness::maxNs)
        .containsOnly(tuple(1_000L, 2_000L, 9_000_000L));
  }

  @Test
  void shouldCompareTheSlowestLearnerWithTheMedianOfAllNodes() {
    statistics.add(
        measured("a", Lateness.NONE, List.of(made(0, 1000), made(1, 1020), made(3, 1040))));
    statistics.add(measured("b", Lateness.NONE, List.of(made(2, 202))));
    LearnerDiagnosis slowest = statistics.progress().slowest();
    assertThat(slowest.learner()).isEqualTo(2);
    assertThat(slowest.medianUpdates()).isEqualTo(1010);
    assertThat(slowest.symptom()).isEqualTo(Symptom.FEW_UPDATES);
    assertThat(slowest.share()).isCloseTo(0.8, within(1e-12));
  }

  @Test
  void shouldNotCallALearnerSlowBecauseItHasFinished() {
    statistics.add(measured("a", Lateness.NONE, List.of(made(0, 1000))));
    statistics.add(measured("b", Lateness.NONE, List.of(made(1, 500))));
    assertThat(statistics.progress().slowest().learner()).isEqualTo(1);
    LearnerActivity finished = new LearnerActivity(0, 3, 1000, Double.NaN, 0, 0, 0, 0, 0);
    statistics.add(measured("a", 0, Lateness.NONE, List.of(finished)));
    assertThat(statistics.progress().slowest().learner()).isEqualTo(1);
  }

  @Test
  void shouldKeepDiagnosingOtherNodesWhileALearnerIsNotRunning() {
    statistics.add(measured("a", Lateness.NONE, List.of(made(0, 1000), made(1, 900))));
    statistics.add(measured("b", Lateness.NONE, List.of(made(2, 1000))));
    assertThat(statistics.progress().slowest().learner()).isEqualTo(1);
    statistics.add(measured("a", 1, Lateness.NONE, List.of(made(0, 1000), made(1, 10))));
    statistics.add(measured("b", Lateness.NONE, List.of(made(2, 200))));
    assertThat(statistics.progress().slowest().learner()).isEqualTo(2);
    statistics.forget("b");
    assertThat(statistics.progress().slowest().updates()).as("while all of a ran").isEqualTo(900);
  }

  @Test
  void shouldListTheBusySharesOfTheLanesOfAllNodes() {
    statistics.add(measured("a", Lateness.NONE, List.of(), 0.1, 0.9));
    statistics.add(measured("b", Lateness.NONE, List.of(), 0.3));
    assertThat(statistics.progress().laneBusy()).containsExactlyInAnyOrder(0.1, 0.3, 0.9);
  }

  private static LearnerActivity made(int learner, long updates) {
    return new LearnerActivity(learner, 1, updates, Double.NaN, 0, 0, 0, 0, 0);
  }

  private static ScoredModels scoredModel(double... model) {
    return new ScoredModels(List.of(), ConsensusMoments.of(new ModelMoments(1, model, 0)));
  }

  private static NodeReport measured(
      String node, Lateness lateness, List<LearnerActivity> learners, double... laneBusy) {
    return measured(node, learners.size(), lateness, learners, laneBusy);
  }

  private static NodeReport measured(
      String node,
      int running,
      Lateness lateness,
      List<LearnerActivity> learners,
      double... laneBusy) {
    return NodeReport.builder(
            "ledger",
            node,
            CounterSnapshot.ofLanes(1, CounterTotals.none(), false),
            new LearnerGauges(learners.size(), running, 0, 0, 0, 0, 0, AchievedGossip.NONE))
        .isSteady(running == learners.size())
        .burnInOver(true)
        .updateLateness(lateness)
        .tickLateness(lateness)
        .activities(learners)
        .laneBusy(laneBusy)
        .build();
  }

  private static NodeReport report(
      String node, double elapsed, int learners, double learnerSeconds) {
    return report(node, elapsed, learners, learnerSeconds, StalenessPart.NONE);
  }

  private static NodeReport report(
      String node, double elapsed, int learners, double learnerSeconds, StalenessPart staleness) {
    CounterTotals totals =
        CounterTotals.none()
            .add(LearnerCounter.UPDATES, Math.round(10 * learnerSeconds))
            .add(LearnerCounter.PUSHES_MIXED, Math.round(20 * learnerSeconds))
            .add(LaneCounter.LEARNER_NS, (long) (learnerSeconds * 1e9))
            .add(LaneCounter.LANE_NS, (long) (elapsed * 1e9));
    return NodeReport.builder(
            "ledger",
            node,
            CounterSnapshot.ofLanes(elapsed, totals, false),
            new LearnerGauges(learners, learners, 0, 0, 0, 0, 0, AchievedGossip.NONE))
        .isSteady(true)
        .burnInOver(true)
        .staleness(staleness)
        .laneBusy(new double[1])
        .build();
  }

  private static NodeReport finished(NodeReport of) {
    return NodeReportBuilder.builder(of)
        .gauges(new LearnerGauges(2, 0, 0, 0, 0, 0, 0, AchievedGossip.NONE))
        .build();
  }

  private static NodeReport inBurnIn(NodeReport of) {
    return NodeReportBuilder.builder(of).burnInOver(false).build();
  }

  private static ScoredModels scored(int learner, double accuracy) {
    return new ScoredModels(
        List.of(new LearnerScore(learner, 10, 0.5, accuracy, false)), ConsensusMoments.NONE);
  }

  /** The grids of both nodes. */
  private static final class Grids {
    private final Origins origins = Origins.of(LEARNERS, LEARNERS, 1, 0);
    private final StalenessGrid here = grid(0, 2);
    private final StalenessGrid there = grid(2, 4);

    /** Everybody has made {@code staleness} updates, and nobody has heard of it. */
    void record(long row, long staleness) {
      for (int learner = 0; learner < LEARNERS; learner++) {
        VersionVector vector = new VersionVector(origins, learner, staleness);
        (learner < 2 ? here : there).record(learner, row, vector, false);
      }
      OwnVersions told = here.takeOwn();
      here.recordOwn(there.takeOwn());
      there.recordOwn(told);
    }

    private StalenessGrid grid(int from, int to) {
      BitSet all = new BitSet();
      all.set(0, LEARNERS);
      BitSet hosted = new BitSet();
      hosted.set(from, to);
      StalenessGrid grid = new StalenessGrid(LEARNERS, origins, 20_000_000, 0);
      grid.expect(all, hosted);
      return grid;
    }
  }
}
