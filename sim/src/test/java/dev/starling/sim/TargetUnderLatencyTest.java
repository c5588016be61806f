package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.gossiprate.StalenessLaw;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Learners that make 10 updates a second, with the default seed 7. */
class TargetUnderLatencyTest {
  private static final String RUN =
      "algorithm.name=gossip data.source=synthetic:two-means run.model=linear data.split=iid"
          + " steps.batch=1 clock.kind=paced clock.update-rate=10 run.updates=0 run.seconds=30"
          + " measuring.evaluation=100s run.learners=8 ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network.latency=fixed:0.05",
        "network.latency=exponential:0.05",
        "network.latency=lognormal:0.05,0.5 network.loss=0.2",
        "network.latency=fixed:0.03 run.learners=32 versions.full-up-to=16 versions.tracked=16"
      })
  void shouldHoldTheTargetAlthoughPushesAreLate(String faults) {
    assertThat(staleness(faults)).isCloseTo(1, withinPercentage(10));
  }

  @Test
  void shouldHoldTheFloorWhereTheTargetIsOutOfReach() {
    assertThat(staleness("network.latency=fixed:0.2"))
        .isCloseTo(StalenessLaw.latencyFloor(8, 2), withinPercentage(10));
  }

  private static double staleness(String faults) {
    return Configured.run(RUN + faults).measured().staleness().mean();
  }
}
