package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.LearnerCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timeouts follow the round trip: loss costs little time, and slowness causes few duplicates. */
@Tag("compute")
class MeasuredTimeoutsTest {
  private static final String RUN =
      "run.seed=3 run.learners=8 run.updates=150 data.source=digits steps.batch=4"
          + " clock.kind=paced clock.compute-delay=40ms network.latency=fixed:0.005 ";
  private static final String ROUNDS = RUN + "algorithm.name=dsgd run.topology=ring ";
  private static final String EXCHANGE = RUN + "algorithm.name=exchange ";
  private static final String LOSS = "network.loss=0.2 ";

  @Test
  void shouldSlowRoundsLittleUnderLoss() {
    assertThat(Configured.run(ROUNDS + LOSS).seconds() / Configured.run(ROUNDS).seconds())
        .isLessThan(2);
  }

  @Test
  void shouldExchangeUnderLossAsOftenAsWithATimeoutTunedByHand() {
    // Long enough that the initial timeout of 1 s does not dominate.
    String run = EXCHANGE + LOSS + "run.updates=1000 ";

    assertThat(exchangesPerSecond(run))
        .isGreaterThan(0.8 * exchangesPerSecond(run + "gossip.timeout=30ms"));
  }

  @Test
  void shouldUseAnExplicitTimeoutInstead() {
    String explicit = LOSS + "gossip.timeout=1s";

    assertThat(Configured.run(ROUNDS + explicit).seconds())
        .isGreaterThan(5 * Configured.run(ROUNDS + LOSS).seconds());
    assertThat(exchangesPerSecond(EXCHANGE + explicit))
        .isLessThan(exchangesPerSecond(EXCHANGE + LOSS) / 5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network.loss=0",
        "clock.speeds=[0.1,1,1,1]",
        "network.latency=exponential:0.02",
        "network.latency=fixed:2",
        "network.bandwidth=5e3",
        "clock.kind=natural network.latency=none virtual.bursts=[0.1,1]"
      })
  void shouldSendFewModelsTwiceInRoundsWithoutLoss(String condition) {
    VirtualOutcome outcome = Configured.run(ROUNDS + condition);

    assertThat(count(outcome, LearnerCounter.PUSHES_ASKED))
        .isLessThan(1.05 * count(outcome, LearnerCounter.PUSHES_MIXED));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network.loss=0",
        "network.latency=exponential:0.02",
        "network.latency=fixed:2 clock.update-rate=0.25",
        "network.bandwidth=5e3 clock.update-rate=0.25"
      })
  void shouldRepeatFewExchangesWithoutLoss(String condition) {
    VirtualOutcome outcome = Configured.run(EXCHANGE + condition);

    assertThat(
            count(outcome, LearnerCounter.EXCHANGES_UNANSWERED)
                + count(outcome, LearnerCounter.EXCHANGE_QUERIES))
        .isLessThan(0.15 * count(outcome, LearnerCounter.EXCHANGES_COMPLETED));
  }

  private static double exchangesPerSecond(String overrides) {
    VirtualOutcome outcome = Configured.run(overrides);
    return count(outcome, LearnerCounter.EXCHANGES_COMPLETED) / outcome.seconds();
  }

  private static double count(VirtualOutcome outcome, LearnerCounter counter) {
    return (double) outcome.counters().get(counter);
  }
}
