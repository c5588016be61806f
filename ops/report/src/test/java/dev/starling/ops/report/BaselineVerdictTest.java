package dev.starling.ops.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.Spread;
import dev.starling.ops.report.BaselineVerdict.Outcome;
import dev.starling.summary.AccuracySummary;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.Clamp;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.GossipSummary;
import dev.starling.summary.Problem;
import dev.starling.summary.RunIdentity;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SampleSummary;
import dev.starling.summary.SummaryJson;
import dev.starling.summary.WeightedScore;
import java.util.List;
import org.junit.jupiter.api.Test;

class BaselineVerdictTest {
  private static final BaselineSummary BOUNDS =
      new BaselineSummary(0.857, new Spread(0.18, 0.34, 0.52), "accuracy", null, null);

  @Test
  void shouldBePleasedWithinTwoPointsOfCentralised() {
    assertThat(ofWorst(0.84, BOUNDS).outcome()).isEqualTo(Outcome.WORKED);
    assertThat(ofWorst(0.86, BOUNDS).detail()).contains("0.3 points above centralised SGD");
  }

  @Test
  void shouldCallItHelpWhenTheWorstLearnerOnlyBeatsTrainingAlone() {
    assertThat(ofWorst(0.80, BOUNDS).outcome()).isEqualTo(Outcome.HELPED);
  }

  @Test
  void shouldCallItAFailureWhenTheWorstLearnerDoesNotBeatTrainingAlone() {
    assertThat(ofWorst(0.30, BOUNDS).outcome()).isEqualTo(Outcome.FAILED);
  }

  @Test
  void shouldNotFailAWeightedRunByItsPlainAccuracy() {
    RunSummary run =
        SampleSummary.whole().toBuilder()
            .accuracy(new AccuracySummary(0.3, 0.3, 0.3, null, null))
            .weighted(new WeightedScore(0.5, 0.69))
            .build();

    assertThat(BaselineVerdict.of(run).outcome()).isEqualTo(Outcome.UNKNOWN);
  }

  @Test
  void shouldSayWhenTrainingAloneIsAsGood() {
    BaselineSummary iid =
        new BaselineSummary(0.857, new Spread(0.84, 0.85, 0.86), "accuracy", null, null);

    assertThat(ofWorst(0.845, iid).outcome()).isEqualTo(Outcome.NOT_NEEDED);
  }

  @Test
  void shouldGiveNoVerdictWithoutBaselines() {
    assertThat(ofWorst(0.845, null).outcome()).isEqualTo(Outcome.UNKNOWN);
  }

  @Test
  void shouldSayThatBaselinesWereCutInsteadOfDenyingThem() {
    BaselineSummary cut = new BaselineSummary(0.8, BOUNDS.isolated(), "accuracy", null, 200L);

    assertThat(ofWorst(0.845, cut).detail())
        .contains("cut to 200 updates")
        .doesNotContain("No baselines");
  }

  @Test
  void shouldSayWhatALimitedLinkGives() {
    RunSummary sample = SampleSummary.whole();
    GossipSummary gossip =
        new GossipSummary(
            40.2, null, 80.5, 1, 1, 0, 0, 1, null, 1, null, new Clamp(0.95, 41.0, 2.4), null, null);
    RunSummary held =
        RunSummary.builder(sample.run()).accuracy(sample.accuracy()).gossip(gossip).build();

    assertThat(BaselineVerdict.of(held).detail())
        .endsWith(
            "Gossip was limited by back-pressure from the link or lane for 95.0 % of the time: λ 41.0.");
    assertThat(BaselineVerdict.of(sample).detail()).doesNotContain("held");
  }

  @Test
  void shouldEvaluateRegressionByItsLoss() {
    BaselineSummary bounds = new BaselineSummary(1.0, new Spread(2, 3, 4), "loss", null, null);

    assertThat(ofLoss(1.04, bounds).outcome()).isEqualTo(Outcome.WORKED);
    assertThat(ofLoss(1.5, bounds).outcome()).isEqualTo(Outcome.HELPED);
    assertThat(ofLoss(3.5, bounds).outcome()).isEqualTo(Outcome.FAILED);
  }

  @Test
  void shouldSayThatLearnersDivergedAndThatARunWasInterrupted() {
    RunIdentity run = SampleSummary.whole().run();
    BaselineSummary bounds =
        new BaselineSummary(0.11, new Spread(0.1, 0.1, 0.1), "accuracy", null, null);
    RunSummary diverged =
        RunSummary.builder(run)
            .bounds(bounds)
            .divergence(new DivergenceSummary(3, 17, null))
            .build();

    assertThat(BaselineVerdict.of(diverged).outcome()).isEqualTo(Outcome.FAILED);
    assertThat(BaselineVerdict.of(diverged).headline())
        .startsWith("Training diverged: 3 of 16 learners");
    assertThat(SummaryJson.read(SummaryJson.write(diverged))).isEqualTo(diverged);
  }

  @Test
  void shouldFollowWhatWasFoundWrong() {
    RunSummary useless =
        SampleSummary.whole().toBuilder()
            .problems(List.of(new Problem("no better than guessing", "few", "more")))
            .build();

    assertThat(BaselineVerdict.of(useless).outcome()).isEqualTo(Outcome.FAILED);
    assertThat(BaselineVerdict.of(useless).headline()).isEqualTo("The run ended with a problem");
  }

  private static BaselineVerdict ofWorst(double worst, BaselineSummary bounds) {
    return BaselineVerdict.of(
        RunSummary.builder(SampleSummary.whole().run())
            .accuracy(new AccuracySummary(worst, 0.9, 0.9, null, null))
            .bounds(bounds)
            .build());
  }

  private static BaselineVerdict ofLoss(double worst, BaselineSummary bounds) {
    return BaselineVerdict.of(
        RunSummary.builder(SampleSummary.whole().run())
            .loss(new Spread(0.5, 1, worst))
            .bounds(bounds)
            .build());
  }
}
