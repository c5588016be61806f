package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunDescriptionLimitsTest {
  private static final RunDescription.Limits LONGER = RunDescription.Limits.of(500, 2);

  @Test
  void shouldMoveTheCosineHorizonWithTheLimits() {
    // The default bound depends on the length too.
    String bound = "gossip.max-staleness=0";
    RunDescription run = describe("run.updates=100", bound).withLimits(LONGER);

    assertThat(LearnerPlan.of(run, 0, 1, 0).optimizer().schedule())
        .isEqualTo(new StepSchedule(StepSchedule.Shape.COSINE, 0.6, 500, 2_000_000_000L));
    assertThat(run).isEqualTo(describe("run.updates=500", "run.seconds=2", bound));
  }

  @Test
  void shouldKeepAConstantLearningRateWhenTheLimitsChange() {
    RunDescription run = describe("steps.schedule=constant", "steps.size=0.3").withLimits(LONGER);

    assertThat(run.steps().optimizer().schedule()).isEqualTo(StepSchedule.constant(0.3));
  }

  @Test
  void shouldCheckTheComputeDelayAgainstEachLearnersOwnRate() {
    // 60 ms exceeds 1/20 s, but the learners run at half that rate.
    RunDescription run =
        describe("clock.kind=paced", "clock.compute-delay=60ms", "clock.speeds=0.5");

    assertThat(LearnerPlan.of(run, 0, 1, 0).updates().pace())
        .isEqualTo(new UpdatePace(10, 60_000_000));
  }

  private static RunDescription describe(String... overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides)).describe();
  }
}
