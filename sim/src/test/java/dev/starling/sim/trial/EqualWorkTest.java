package dev.starling.sim.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.sim.experiment.TrialMethod;
import dev.starling.sim.experiment.TrialPlan;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EqualWorkTest {
  /** 1,000 updates at 20 a second; a mean speed of 31/40, or nine tenths of the time there. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "run.topology=complete | 50",
        "clock.speeds=[0.1,1,1,1] | 64.516129",
        "run.seconds=100;churn.mean-up=18s;churn.mean-down=2s | 55.555556"
      })
  void shouldEndWhenAllTogetherHaveMadeTheUpdates(String condition, double seconds) {
    assertThat(EqualWork.of(plan("swift", condition), 1).config(1).describe("trial").limits())
        .satisfies(limits -> {
          assertThat(limits.updates()).isZero();
          assertThat(limits.seconds()).isCloseTo(seconds, within(1e-6));
        });
  }

  @Test
  void shouldLetEachMakeItsUpdatesInRounds() {
    TrialPlan plan = plan("dsgd", "clock.speeds=[0.1,1,1,1]");
    assertThat(EqualWork.of(plan, 1).config(1).describe("trial").limits().updates())
        .isEqualTo(1000);
  }

  @Test
  void shouldShareTheUpdatesOnlyInAnExperimentThatSaysSo() {
    TrialPlan plan =
        new TrialPlan(
            List.of("algorithm.name=anchored-gossip"),
            TrialMethod.GOSSIP,
            0,
            1,
            Set.of(),
            List.of(),
            0,
            null,
            0);

    assertThat(plan.config(1).describe().limits().areUpdatesShared()).isFalse();
    assertThat(plan.with("run.updates=auto").config(1).describe().limits().areUpdatesShared())
        .isTrue();
  }

  private static TrialPlan plan(String algorithm, String condition) {
    return new TrialPlan(
        List.of(
            "run.updates=1000",
            "clock.kind=paced",
            "clock.update-rate=20",
            "algorithm.name=" + algorithm),
        TrialMethod.GOSSIP,
        0,
        1,
        Set.of(),
        List.of(),
        0,
        List.of(condition.split(";")),
        0);
  }
}
