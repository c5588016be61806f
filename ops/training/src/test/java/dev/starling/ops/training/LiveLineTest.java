package dev.starling.ops.training;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.AgeSummary;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.RunProgress;
import dev.starling.measure.StalenessSummary;
import dev.starling.measure.Symptom;
import dev.starling.measure.WorstModel;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

public class LiveLineTest {
  private static final int WIDE = 200;

  @Test
  void shouldTellHowARunStands() {
    LiveLine line = new LiveLine(run());
    line.render(progress(10, 800, 0), WIDE);
    assertThat(line.render(progress(12, 1000, 0), WIDE))
        .isEqualTo(
            "0:12 (0:12 left)  1,000/2,000 updates  acc 81.2/84.6/86.1%  S 1.01 p99 5 pred 1.00"
                + "  λ 276 of 277  412 MB/s  3 dropped  stalest 12: 1.9 link");
  }

  @Test
  void shouldAddTheStalenessInStepsWhenAnUpdateHasSeveral() {
    assertThat(new LiveLine(run()).render(progress(12, 1000, 0, AchievedGossip.NONE, 4), WIDE))
        .contains("S 1.01 p99 5 pred 1.00 (4.0 steps)  ");
  }

  @Test
  void shouldLeaveOutWhoIsLastWhereThereIsNoRoom() {
    LiveLine line = new LiveLine(run());
    line.render(progress(10, 800, 0), WIDE);
    assertThat(line.render(progress(12, 1000, 0), 115)).endsWith("3 dropped");
  }

  @Test
  void shouldTellWhatALimitedLinkCarriesWithoutASecondPrediction() {
    AchievedGossip all =
        new AchievedGossip(16, 16, 16 * 138.0, 16, 16 / 2.104, AchievedGossip.NONE.anchors());
    assertThat(new LiveLine(run()).render(progress(12, 1000, 0, all), WIDE))
        .contains("λ 276 of 277, limited to 138  ");
    AchievedGossip some =
        new AchievedGossip(16, 3, 16 * 250.0, 16, 16 / 1.204, AchievedGossip.NONE.anchors());
    assertThat(new LiveLine(run()).render(progress(12, 1000, 0, some), WIDE))
        .contains("λ 276 of 277, limited 3/16 to 250  ");
    assertThat(new PlainLine(run()).render(progress(12, 1000, 0, some), WIDE))
        .contains("  gossip is limited by back-pressure  ");
  }

  @Test
  void shouldFitATerminalOfEightyColumns() {
    LiveLine line = new LiveLine(run());
    line.render(progress(10, 800, 0), WIDE);
    assertThat(line.render(progress(12, 1000, 0), 79))
        .contains("1.01/5", "pred 1.00", "276/277")
        .endsWith("dr")
        .hasSizeLessThan(80);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20, 40, 60, 100, 120})
  void shouldNeverBeWiderThanItMay(int width) {
    assertThat(new LiveLine(run()).render(progress(12, 1000, 0), width).length())
        .isLessThanOrEqualTo(width);
  }

  @Test
  void shouldShowTheLossWhereThereIsNoAccuracy() {
    RunProgress regression = progress(12, 1000, Double.NaN);
    assertThat(new LiveLine(run()).render(regression, WIDE)).contains("loss 0.41/0.43/0.46");
  }

  @Test
  void shouldSayNothingOfGossipWhenThereIsNone() {
    RunDescription alone = run("run.learners=1");
    assertThat(new LiveLine(alone).render(progress(12, 1000, 0), WIDE))
        .isEqualTo("0:12 (0:12 left)  1,000/2,000 updates  acc 81.2/84.6/86.1%");
  }

  @Test
  void shouldCountDownToTheNearestLimit() {
    RunDescription timed = run("run.seconds=15");
    assertThat(new LiveLine(timed).render(progress(12, 1000, 0), WIDE))
        .startsWith("0:12 (0:03 left)");
    RunDescription endless = run("run.seconds=15", "run.updates=0");
    assertThat(new LiveLine(endless).render(progress(12, 1000, 0), WIDE))
        .startsWith("0:12 (0:03 left)  1,000 updates");
  }

  private static RunDescription run(String... overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides)).describe("run");
  }

  /**
   * @param offset is added to accuracies; NaN for a run without them
   */
  public static RunProgress progress(double seconds, long updates, double offset) {
    return progress(seconds, updates, offset, AchievedGossip.NONE);
  }

  private static RunProgress progress(
      double seconds, long updates, double offset, AchievedGossip carried) {
    return progress(seconds, updates, offset, carried, 1);
  }

  private static RunProgress progress(
      double seconds, long updates, double offset, AchievedGossip carried, int stepsPerUpdate) {
    CounterTotals totals = CounterTotals.none();
    totals.add(LaneCounter.BYTES_SENT, (long) (412e6 * seconds));
    totals.add(LaneCounter.DROPPED_ABSENT, 2);
    totals.add(LaneCounter.DROPPED_FOREIGN, 1);
    return RunProgress.builder(
            CounterSnapshot.ofLanes(seconds, totals, false),
            new LearnerGauges(
                16, 16, 0, updates, updates + 1, 16 * updates + 8, 16 * 276.9, carried))
        .nodes(1)
        .updatesMin(updates)
        .updateRate(83.4)
        .gossipRate(276.1)
        .gossipRateRequired(276.7)
        .accuracyMin(0.8121 + offset)
        .accuracyMedian(0.8456 + offset)
        .accuracyMax(0.861 + offset)
        .lossMin(0.412)
        .lossMedian(0.433)
        .lossMax(0.461)
        .consensusRms(0.002)
        .burnInOver(true)
        .staleness(staleness())
        .stalenessLaw(1.002)
        .stalenessLocal(0.997)
        .stalenessRecent(1.004)
        .stalenessSteps(1.004 * stepsPerUpdate)
        .stalest(new LearnerDiagnosis(12, 100, 1.93, 1000, 1001, Symptom.UNSENT_PUSHES, 0.31))
        .slowest(new LearnerDiagnosis(3, 100, 1.0, 990, 1001, Symptom.NONE, 0))
        .worst(new WorstModel(7, false, true, 0.03, 0.01, 1000, 990, 1001))
        .laneBusy(new double[2])
        .build();
  }

  private static StalenessSummary staleness() {
    double[] none = {};
    return new StalenessSummary(
        500,
        0,
        10_000_000_000L,
        1.004,
        1.004,
        0.006,
        1,
        5,
        14,
        3.3,
        1,
        none,
        none,
        1.011,
        5,
        6,
        0,
        new AgeSummary(
            Double.NaN,
            Double.NaN,
            Double.NaN,
            Double.NaN,
            Double.NaN,
            Double.NaN,
            0,
            new double[0]),
        none);
  }
}
