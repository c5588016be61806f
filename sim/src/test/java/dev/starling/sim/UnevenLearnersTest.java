package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnevenLearnersTest {
  private static final String RUN = "data.source=digits run.model=softmax run.learners=9 ";

  @ParameterizedTest
  @CsvSource({"0, 0, 0", "1, 9, 9", "1, 10, 100", "2, 0, 50", "3, 99, 99", "3, 100, 150"})
  void shouldLetMachinesRunOneAfterTheOther(int learner, long dueMs, long runsMs) {
    assertThat(new Bursts(List.of(0.1, 0.5), 0.1).runsAtNs(learner, 4, dueMs * 1_000_000))
        .isEqualTo(runsMs * 1_000_000);
  }

  @Test
  void shouldLoseLessToBurstsWhereNobodyGetsFarAhead() {
    String bursts = RUN + "data.source=fashion-mini run.updates=400 virtual.bursts=[0.1,1,1] ";

    assertThat(Configured.worstAccuracy(Configured.run(bursts)))
        .isGreaterThan(Configured.worstAccuracy(Configured.run(bursts + "clock.lead=0")) + 0.05);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0s", "1s"})
  void shouldComeToRestTogetherThoughSomeWereAway(String checkpoint) {
    VirtualOutcome outcome =
        Configured.run(
            RUN
                + "clock.kind=paced run.updates=0 run.seconds=30 churn.mean-up=15s churn.mean-down=2s churn.checkpoint="
                + checkpoint);

    assertThat(outcome.measured().host().churn().departures()).isPositive();
    assertThat(outcome.measured().consensusRms()).isLessThan(1e-3);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4})
  void shouldNotLetAFewOfOneSpeedWaitForEachOther(int learners) {
    String few = RUN + "run.updates=1000 run.learners=" + learners;
    double virtualSeconds = Configured.run(few + " clock.lead=0").seconds();
    assertThat(Configured.run(few).seconds()).isLessThan(1.03 * virtualSeconds);
    assertThat(Configured.run(few + " clock.lead=2").seconds()).isGreaterThan(1.1 * virtualSeconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"clock.lead=0", "divergence.recovery=stay-out"})
  void shouldTrainWithoutABoundAsWithOneThatIsNeverReached(String noBound) {
    String uneven = RUN + "run.updates=50 clock.speeds=[0.5,1,1] ";
    long unreached = Configured.run(uneven + "clock.lead=1000").parameterHash();

    assertThat(Configured.run(uneven + noBound).parameterHash()).isEqualTo(unreached);
  }
}
