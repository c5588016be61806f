package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.message.LearnerCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("compute")
class PackedPushRunTest {
  private static final String RUN =
      "data.source=digits run.model=mlp:24 run.learners=8 run.updates=400 clock.kind=paced ";
  private static final String ADAPTIVE = RUN + "algorithm.compression=adaptive ";

  /** A tenth of 20·H(7) pushes of 7.4 kB a second. */
  private static final String WEAK = "network.bandwidth=38e3 ";

  @Test
  void shouldHoldTheStalenessThatWholeModelsMiss() {
    VirtualOutcome packed = Configured.run(ADAPTIVE + WEAK);

    assertThat(Configured.run(RUN + WEAK).measured().staleness().mean()).isGreaterThan(10);
    assertThat(packed.measured().staleness().mean()).isCloseTo(1, within(0.1));
    assertThat(packed.network().framesWithheld()).isZero();
    assertThat(Configured.worstAccuracy(packed))
        .isGreaterThan(Configured.worstAccuracy(Configured.run(RUN)) - 0.02);
  }

  @ParameterizedTest
  @ValueSource(strings = {"network.loss=0.1", "run.learners=3 network.bandwidth=5e3"})
  void shouldHoldItWithLossesAndWithFewPeers(String trouble) {
    assertThat(Configured.run(ADAPTIVE + WEAK + trouble).measured().staleness().mean())
        .isLessThan(1.3);
  }

  @ParameterizedTest
  @CsvSource({"0, false, false", "250e3, true, false", "5e3, true, true"})
  void shouldFirstSendLessAndThenSlowTheLearners(String bandwidth, boolean packs, boolean slows) {
    VirtualOutcome outcome = Configured.run(ADAPTIVE + "network.bandwidth=" + bandwidth);

    assertThat(outcome.counters().get(LearnerCounter.PUSHES_PACKED) > 0).isEqualTo(packs);
    assertThat(outcome.counters().get(LearnerCounter.UPDATES_SLOWED) > 0).isEqualTo(slows);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network.loss=0.2",
        "run.learners=2",
        "run.seconds=40 churn.mean-up=15s churn.mean-down=1s"
      })
  @Tag("long")
  void shouldLearnInFurtherTrouble(String trouble) {
    shouldLearnThoughCopiesComeApart(trouble);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "network.duplication=0.2 network.latency=exponential:0.02",
        "network.frame=16 network.frame-loss=0.01",
        "run.init=own",
        "run.learners=1",
        "run.seconds=40 churn.mean-up=15s churn.mean-down=1s churn.checkpoint=1s"
      })
  void shouldLearnThoughCopiesComeApart(String trouble) {
    assertThat(
            Configured.worstAccuracy(Configured.run(ADAPTIVE + WEAK + "data.split=iid " + trouble)))
        .isGreaterThan(0.9);
  }

  @ParameterizedTest
  @CsvSource({
    "run.learners=66, at most 64 neighbours",
    "algorithm.name=exchange, exact sum",
    "algorithm.name=swift, gossip also takes adaptive",
    "algorithm.name=choco, gossip also takes adaptive",
    "gossip.weight=0.1, chooses the weight",
    "algorithm.compression=top-k, copies too stale",
    "algorithm.compression=rotated:5, 1 to 4 bits"
  })
  void shouldRefuseWhatItDoesNotGoWith(String setting, String reason) {
    assertThatThrownBy(() -> Configured.run(ADAPTIVE + setting)).hasMessageContaining(reason);
  }
}
