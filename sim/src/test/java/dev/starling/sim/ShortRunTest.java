package dev.starling.sim;

import static dev.starling.sim.Configured.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Short runs under label skew, on two machines with the faults of new or busy nodes. */
@Tag("compute")
class ShortRunTest {
  private static final String SHORT =
      "algorithm.name=anchored-gossip run.learners=12 run.updates=30 ";

  private static double onOneMachine;

  @BeforeAll
  static void trainOnOneMachine() {
    onOneMachine = meanWorstAccuracy("machines.count=1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"machines.latency=20ms", "machines.mix-time=100ms"})
  void shouldEndWithinTenPointsOfOneMachineIfExchangesAreLateOrCostly(String fault) {
    assertThat(meanWorstAccuracy("machines.count=2 " + fault)).isGreaterThan(onOneMachine - 0.1);
  }

  @Test
  void shouldEndWithinSecondsWithoutAWorkingLink() {
    VirtualOutcome outcome = run(SHORT + "machines.count=2 machines.latency=1000s");

    assertThat(outcome.learners()).allMatch(learner -> learner.updates() == 30);
    assertThat(outcome.seconds()).isLessThan(20);
  }

  private static double meanWorstAccuracy(String keys) {
    return IntStream.rangeClosed(1, 4)
        .mapToDouble(seed -> Configured.worstAccuracy(run(SHORT + keys + " run.seed=" + seed)))
        .average()
        .orElseThrow();
  }
}
