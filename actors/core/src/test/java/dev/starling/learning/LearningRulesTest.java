package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.version.Origins;
import dev.starling.version.ReceivedVersions;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import org.junit.jupiter.api.Test;

/** Step sizes, objective scale and mixing weights: worked numbers. */
class LearningRulesTest {

  @Test
  void shouldRaiseTheRateLinearlyOverAHundredUpdatesBeforeFollowingTheCosine() {
    StepSchedule cosine = new StepSchedule(StepSchedule.Shape.COSINE, 0.4, 0, 1000);
    StepSchedule warmed = new StepSchedule(StepSchedule.Shape.WARMUP_COSINE, 0.4, 0, 1000);

    assertThat(warmed.rateAt(0, 0)).isEqualTo(0.004);
    assertThat(warmed.rateAt(49, 100)).isEqualTo(cosine.rateAt(49, 100) / 2);
    assertThat(warmed.rateAt(99, 200)).isEqualTo(cosine.rateAt(99, 200));
    assertThat(warmed.rateAt(500, 1000)).isZero();
  }

  @Test
  void shouldDecayTheStepSizeAsHalfACosine() {
    StepSchedule schedule = new StepSchedule(StepSchedule.Shape.COSINE, 0.4, 100, 0);
    assertThat(schedule.rateAt(0, 0)).isEqualTo(0.4);
    assertThat(schedule.rateAt(50, 0)).isCloseTo(0.2, within(1e-12));
    assertThat(schedule.rateAt(25, 0)).isCloseTo(0.2 * (1 + Math.sqrt(0.5)), within(1e-12));
    assertThat(schedule.rateAt(100, 0)).isZero();
    assertThat(schedule.rateAt(170, 0)).isZero();
  }

  @Test
  void shouldDecayByWhicheverLimitIsNearer() {
    StepSchedule schedule = new StepSchedule(StepSchedule.Shape.COSINE, 0.4, 100, 1000);
    assertThat(schedule.rateAt(10, 500)).isCloseTo(0.2, within(1e-12));
    assertThat(schedule.rateAt(50, 100)).isCloseTo(0.2, within(1e-12));
    assertThat(StepSchedule.constant(0.3).rateAt(10, 10)).isEqualTo(0.3);
  }

  @Test
  void shouldExpectTheUpdatesOfTheNearerLimit() {
    StepSchedule schedule = new StepSchedule(StepSchedule.Shape.COSINE, 0.4, 100, 1000);
    assertThat(schedule.expectedUpdates(10, 500)).isEqualTo(20);
    assertThat(schedule.expectedUpdates(50, 100)).isEqualTo(100);
    assertThat(schedule.expectedUpdates(0, 0)).isZero();
    assertThat(StepSchedule.constant(0.3).expectedUpdates(10, 500)).isEqualTo(10);
  }

  @Test
  void shouldAskForAHorizonOfACosine() {
    assertThatThrownBy(() -> new StepSchedule(StepSchedule.Shape.COSINE, 0.4, 0, 0))
        .hasMessageContaining("limit its updates or its time");
    assertThatThrownBy(() -> StepSchedule.constant(Double.NaN)).hasMessageContaining("NaN");
  }

  @Test
  void shouldCapTheObjectiveScaleAndCountIt() {
    LearnerCounters counters = new LearnerCounters();
    Objective settings = new Objective(true, 10, 8);
    assertThat(
            new ObjectiveScale(settings, 5, false, new UpdateRateEstimator(), counters)
                .next(Double.POSITIVE_INFINITY))
        .isEqualTo(0.5);
    assertThat(counters.get(LearnerCounter.SCALE_CAPPED)).isZero();
    assertThat(
            new ObjectiveScale(settings, 100, false, new UpdateRateEstimator(), counters)
                .next(Double.POSITIVE_INFINITY))
        .isEqualTo(8);
    assertThat(counters.get(LearnerCounter.SCALE_CAPPED)).isEqualTo(1);
  }

  @Test
  void shouldWeighModelsByAge() {
    GossipMixingRule rule = new GossipMixingRule.AgeWeighted();
    assertThat(rule.weight(vector(10, 0), Version.of(0, 30), received(0, 30))).isEqualTo(0.75);
    assertThat(rule.weight(vector(0, 0), Version.NONE, received(0, 0))).isEqualTo(0.5);
  }

  @Test
  void shouldMixLessWhenThePushIsStale() {
    GossipMixingRule rule = new GossipMixingRule.StalenessWeighted();
    // Brings nothing and lacks 9 updates.
    assertThat(rule.weight(vector(9, 3), 3, received(0, 3))).isCloseTo(0.05, within(1e-12));
    // Brings 5 and lacks nothing.
    assertThat(rule.weight(vector(9, 3), 8, received(9, 8))).isEqualTo(0.5);
    // Brings 2 and lacks 3.
    assertThat(rule.weight(vector(9, 3), 5, received(6, 5))).isEqualTo(0.25);
  }

  @Test
  void shouldRefuseSettingsOutOfRange() {
    assertThatThrownBy(() -> new GossipMixingRule.Uniform(0)).hasMessageContaining("(0, 1]");
    assertThatThrownBy(() -> new UpdateSettings(1, 0, false, new UpdatePace(2, 600_000_000)))
        .hasMessageContaining("leaves no time");
    assertThatThrownBy(() -> new Objective(true, 0, 0.5)).hasMessageContaining("cap");
    assertThatThrownBy(() -> new OptimizerSettings(StepSchedule.constant(1), 1, 0))
        .hasMessageContaining("momentum");
    assertThatThrownBy(() -> new UpdateSettings(0, 0, false, UpdatePace.NATURAL))
        .hasMessageContaining("steps per update");
  }

  private static ReceivedVersions received(long... columns) {
    return new ReceivedVersions() {
      @Override
      public long gainFor(VersionVector own) {
        return own.lacks(columns);
      }

      @Override
      public long lossFor(VersionVector own) {
        return own.exceeds(columns);
      }
    };
  }

  private static VersionVector vector(long own, long other) {
    VersionVector vector = new VersionVector(Origins.of(2, 2, 1, 0), 0, own);
    vector.raise(new long[] {0, other});
    return vector;
  }
}
