package dev.starling.ops.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.NodeOutages;
import dev.starling.measure.Spread;
import dev.starling.summary.AccuracySummary;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.Clamp;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ConsensusSummary;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.LaneShares;
import dev.starling.summary.MeasuredStaleness;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.Problem;
import dev.starling.summary.ReturnedLearner;
import dev.starling.summary.ReturnsSummary;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import dev.starling.summary.UnlistedEvents;
import dev.starling.summary.UpdateSummary;
import dev.starling.summary.ValidationSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SummaryTextTest {

  @Test
  void shouldNameThePlateauAsTheStopReasonUnlessALimitCutTheAnnealShort() {
    ValidationSummary complete = new ValidationSummary(null, null, null, null, null, 1335L, 2003L);
    ValidationSummary cutShort = new ValidationSummary(null, null, null, null, null, 1800L, 2700L);

    assertThat(text(summary(true).toBuilder().validation(complete).build()))
        .contains("stop reason: validation loss plateau\n");
    assertThat(text(summary(true).toBuilder().validation(cutShort).build()))
        .contains("stop reason: updates\n");
  }

  @Test
  void shouldPutWhatWasMeasuredBesideWhatWasToBe() {
    assertThat(text(summary(true)))
        .isEqualTo(
            """
            accuracy    worst 84.5 %  median 85.2 %  best 86.0 %  mean 85.3 %  across learners, on the test set
                        worst learner reached 80 % validation accuracy: after 6.4 s
            loss        min 0.41  median 0.43  max 0.46
            centralised 85.7 %  baseline: one model trained on the pooled data
            local-only  worst 17.6 %  median 34.1 %  best 52.1 %  baseline: the same learners, no gossip
            run         20261120-071500-seed7: 16 learners, fashion-mini, mlp:64, dirichlet:0.1
                        trained for 24.1 s on 1 node, stop reason: updates
            consensus   rms 0.0021 from the mean model
            updates     2,000 by the slowest learner, 32,048 in total, 83.4/s per learner
            gossip      λ 276 pushes/s per learner (required 277)
                        λ/r 3.31, required for the target 3.32
                        106,198 pushes mixed, 31 partial, 11 lost, 204 busy; 5.74 GB transferred
                        frames dropped:  absent 3
            staleness   1.004 ± 0.006 updates (predicted 1.002, target 1.00)
                        median 1.00, p99 5.00, max 14.0, highest learner mean 3.31, learners' local estimate 1.00
            """);
  }

  @Test
  void shouldSpareNewcomersTheFiguresOfGossip() {
    assertThat(SummaryText.of(summary(true), Optional.empty(), false))
        .endsWith(
            """
            run         20261120-071500-seed7: 16 learners, fashion-mini, mlp:64, dirichlet:0.1
                        trained for 24.1 s on 1 node, stop reason: updates
            updates     2,000 by the slowest learner, 32,048 in total, 83.4/s per learner
            staleness   1.004 ± 0.006 updates (predicted 1.002, target 1.00)
            """);
  }

  @Test
  void shouldTellWhatIsWrongInItsOwnWords() {
    Problem problem = new Problem("no better than guessing: '@|bold x|@'", "few", "more");
    RunSummary run = summary(true).toBuilder().problems(List.of(problem)).build();

    assertThat(ProblemText.of(run))
        .isEqualTo(
            """
            problem     no better than guessing: '@|bold x|@'
            likely      few
            try         more
            """);
    assertThat(ProblemText.of(summary(true))).isEmpty();
  }

  @Test
  void shouldTellWhatModelsAreWorthBeforeHowTheyCameAbout() {
    ClassesSummary classes =
        new ClassesSummary(
            "dog",
            0.6,
            0.75,
            List.of(new ClassScore("cat", 4, 0.5, 1.0), new ClassScore("dog", 6, 1.0, 0.75)));
    RunSummary run = summary(true).toBuilder().classes(classes).build();

    assertThat(SummaryText.of(run, Optional.of(Path.of("runs/a/model.npy")), true))
        .contains(
            """
            accuracy    worst 84.5 %  median 85.2 %  best 86.0 %  mean 85.3 %  across learners, on the test set
                        majority-class baseline (always predict dog): 60.0 %
            """)
        .contains(
            """
            model       runs/a/model.npy  median learner; all models are in models/
            balanced    75.0 %  balanced accuracy of this model (mean recall per class)
                        class  samples   recall  precision
                        cat          4   50.0 %    100.0 %
                        dog          6  100.0 %     75.0 %
            run         20261120
            """
                .strip());
  }

  @Test
  void shouldTellErrorsOfNumbersInTheirUnit() {
    RunSummary run =
        summary(false).toBuilder()
            .target("price")
            .loss(new Spread(0.1, 0.2, 0.3))
            .rmse(new Spread(9000, 9500, 10_000))
            .build();

    assertThat(text(run))
        .startsWith(
            """
            rmse        min 9,000  median 9,500  max 10,000  in units of price
            R²          undefined: all test samples have the same target
            loss        min 0.10  median 0.20  max 0.30
            """);
    assertThat(text(run.toBuilder().r2(new Spread(-0.1, 0.5, 0.9)).build()))
        .contains("R²          worst -0.100  median 0.500  best 0.900  1 is perfect, 0 no better");
  }

  @Test
  void shouldLeaveOutWhatIsNotKnown() {
    assertThat(text(summary(false)))
        .isEqualTo(
            """
            loss        not finite for any learner
            run         20261120-071500-seed7: 16 learners, fashion-mini, mlp:64, dirichlet:0.1
                        trained for 24.1 s on 1 node, stop reason: updates
            """);
  }

  @Test
  void shouldTellInALineOrTwoHowLearnersCameBack() {
    ReturnedLearner worse = returned(3, 0.805);
    ReturnedLearner better = returned(4, 0.83);
    RunSummary run = summary(false);
    assertThat(
            text(
                run.toBuilder()
                    .arrivals(List.of(new NodeArrival("d", 20.0, 1.5, 2, 14.5)))
                    .returns(ReturnsSummary.of(List.of(worse, better), 0, 1))
                    .outages(List.of(new NodeOutages("c", 1, 1.23)))
                    .unlisted(new UnlistedEvents(2, 1, 0))
                    .build()))
        .endsWith(
            """
            joined      node d at 20.0 s, started training 1.5 s later; 2 learners moved there within 14.5 s
            returned    2 returns of lost or migrated learners, within 1.3 s each (2 from a peer's push); 1 not recovered
                        a learner returned with up to 1.5 points less accuracy than at its previous evaluation
            outages     node c: 1 of its media driver, 1.2 s in all
            not listed  2 departures, 1 arrivals, outages of 0 nodes
            """);
    assertThat(text(run.toBuilder().returns(ReturnsSummary.of(List.of(better), 0, 0)).build()))
        .endsWith(
            """
            returned    1 return of lost or migrated learners, within 1.3 s each (1 from a peer's push)
                        no learner returned with less accuracy than at its previous evaluation
            """);
  }

  @Test
  void shouldSayInPlainWordsThatNoLearnerCameBack() {
    RunSummary run =
        summary(false).toBuilder().returns(ReturnsSummary.of(List.of(), 0, 12)).build();
    assertThat(text(run)).endsWith("returned    none of 12 learners that were lost or migrated\n");
  }

  @Test
  void shouldNotReportAChangeOfAccuracyThatRoundsToZero() {
    for (double after : new double[] {0.82, 0.8199}) {
      ReturnsSummary returns = ReturnsSummary.of(List.of(returned(3, after)), 0, 0);

      assertThat(text(summary(false).toBuilder().returns(returns).build()))
          .contains("no learner returned with less accuracy")
          .doesNotContain("points");
    }
  }

  @Test
  void shouldCountEveryNodeThatTookPartOnce() {
    NodeArrival back = new NodeArrival("a", 8, 1, 0, Double.NaN);

    assertThat(text(List.of(left("a", 5), left("b", 6)), null))
        .contains("on 3 nodes (1 at the end),");
    assertThat(text(List.of(left("a", 5)), List.of(back))).contains("on 1 node,");
    assertThat(text(List.of(left("a", 5), left("a", 12)), List.of(back)))
        .contains("on 2 nodes (1 at the end),");
  }

  @Test
  void shouldSayWhoStoppedANodeAndWhatBecameOfTheLearnersOfOneThatFailed() {
    double unknown = Double.NaN;
    NodeDeparture stopped =
        new NodeDeparture("a", "left", 5, unknown, unknown, unknown, 0, 0, 0, 0, "bob@x");
    NodeDeparture broken =
        new NodeDeparture("b", "failed", 6, unknown, unknown, 0.5, 2, 2, 0, 2, "");

    assertThat(text(List.of(stopped, broken), List.of()))
        .contains(
            "node a was stopped by bob@x, and left gracefully",
            "node b failed and left the run: its 2 learners recovered 0.5 s later");
  }

  @Test
  void shouldNotCountLearnersWhereNoneWereInvolved() {
    NodeDeparture idle = new NodeDeparture("b", "lost", 6, 2, 1, Double.NaN, 0, 0, 0, 0, "");

    assertThat(
            text(List.of(left("a", 5), idle), List.of(new NodeArrival("a", 8, 1, 0, Double.NaN))))
        .endsWith(
            """
            departed    node a left gracefully
            departed    node b was lost: detected after 2.0 s, removed after 1.0 s more (at 6.0 s), it had no learners
            joined      node a at 8.0 s, started training 1.0 s later
            """);
  }

  @Test
  void shouldNameTheAssumptionOfAPredictionForUnequalLearners() {
    MeasuredStaleness unequal =
        new MeasuredStaleness(
            1.4, null, 1.0, 5.0, 14.0, 3.3, 1.0, true, 1.0, 1.0, 23.2, 1.0, null, null, null, null,
            null);

    assertThat(text(summary(true).toBuilder().staleness(unequal).build()))
        .contains("1.400 updates (predicted 1.000 for equal speeds and no delay, target 1.00)");
  }

  @Test
  void shouldSayWhenLatencyPutsTheTargetOutOfReach() {
    assertThat(textAtTargetOne(2.7, 0.7))
        .contains("latency puts the target out of reach: a learner makes 2");
    assertThat(textAtTargetOne(2.7, 2.6)).as("too little gossip").doesNotContain("latency");
    assertThat(textAtTargetOne(1.0, 0.3)).as("on target").doesNotContain("latency");
  }

  private String textAtTargetOne(double mean, double local) {
    MeasuredStaleness staleness =
        new MeasuredStaleness(
            mean, null, 1.0, 5.0, 14.0, 3.3, 1.0, false, 1.0, 1.0, 23.2, local, null, null, null,
            null, null);
    return text(summary(true).toBuilder().staleness(staleness).build());
  }

  @Test
  void shouldSayThatTheTargetOfASparseGraphHoldsBetweenNeighbours() {
    assertThat(text(summary(true, "ring"))).contains(", target 1.00 between neighbours)");
    assertThat(text(summary(true, "complete"))).contains(", target 1.00)");
  }

  private static NodeDeparture left(String node, double atSeconds) {
    return new NodeDeparture(
        node, "left", atSeconds, Double.NaN, Double.NaN, Double.NaN, 0, 0, 0, 0, "");
  }

  private static ReturnedLearner returned(int learner, double accuracyAfter) {
    return new ReturnedLearner(
        learner, "lost", "b", "c", 9.0, 1.3, 0, 70, 1, 70, "push", 5, 0.82, 0.9, accuracyAfter);
  }

  @Test
  void shouldCallTheBoundsOfADivergedRunWhatTheyAre() {
    RunSummary run = summary(true);
    RunSummary diverged =
        RunSummary.builder(run.run())
            .bounds(new BaselineSummary(0.11, new Spread(0.1, 0.1, 0.1), "accuracy", null, null))
            .divergence(new DivergenceSummary(16, 40, null))
            .build();
    assertThat(text(diverged))
        .contains("centralised 11.0 %  baseline: one model", "local-only  worst 10.0 %")
        .contains("diverged    16 learners of 16 at the end, 40 times in total");
  }

  @Test
  void shouldSayWhatALimitedLinkAndItsLanesCarried() {
    RunSummary run = summary(true);
    GossipSummary gossip = run.gossip();
    RunSummary held =
        RunSummary.builder(run.run())
            .updates(run.updates())
            .gossip(
                new GossipSummary(
                    gossip.required() / 4,
                    null,
                    gossip.required(),
                    1,
                    1,
                    0,
                    0,
                    1,
                    null,
                    1,
                    null,
                    new Clamp(0.98, 138.2, 2.113),
                    null,
                    null))
            .lanes(new LaneShares(2, 0.4, 0.25, 0.2, 0.05, 0.1))
            .build();
    assertThat(text(held))
        .contains("back-pressure from the link or lane for 98.0 % of the time: λ 138\n")
        .contains(
            "this gossip rate meets the staleness target at up to "
                + NumberFormats.compact(run.updates().rate() / 4))
        .contains(
            "lanes       2: steps 40.0 %, receiving 25.0 %, sending 20.0 %, evaluation 5.0 %,"
                + " idle 10.0 %");
  }

  private static String text(List<NodeDeparture> departures, List<NodeArrival> arrivals) {
    return text(summary(false).toBuilder().departures(departures).arrivals(arrivals).build());
  }

  private static String text(RunSummary summary) {
    return SummaryText.of(summary, Optional.empty(), true);
  }

  private static RunSummary summary(boolean whole) {
    return summary(whole, null);
  }

  private static RunSummary summary(boolean whole, String topology) {
    RunIdentity run =
        new RunIdentity(
            "20261120-071500-seed7",
            7,
            "0.1.0",
            "cluster",
            16,
            1,
            24.1,
            2000,
            "updates",
            "fashion-mini",
            "mlp:64",
            "dirichlet:0.1",
            "natural",
            null,
            topology);
    if (!whole) {
      return RunSummary.builder(run).build();
    }
    return RunSummary.builder(run)
        .accuracy(new AccuracySummary(0.845, 0.852, 0.860, 0.853, 6.4))
        .loss(new Spread(0.412, 0.433, 0.461))
        .consensus(new ConsensusSummary(0.0021))
        .bounds(new BaselineSummary(0.857, new Spread(0.176, 0.341, 0.521), "accuracy", null, null))
        .updates(new UpdateSummary(32_048, 83.4, null, null, null, null, null))
        .gossip(
            new GossipSummary(
                276.1,
                null,
                276.7,
                106_240,
                106_198,
                31,
                11,
                204,
                Map.of("absent", 3L),
                5_736_960_000L,
                null,
                null,
                null,
                null))
        .staleness(
            new MeasuredStaleness(
                1.004, 0.006, 1.0, 5.0, 14.0, 3.31, 1.002, false, 1.0, 1.0, 23.2, 0.997, null, null,
                null, null, null))
        .build();
  }
}
