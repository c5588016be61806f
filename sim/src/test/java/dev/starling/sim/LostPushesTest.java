package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.summary.GossipSummary;
import dev.starling.summary.RunSummariser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks {@code gossip.lost} for protocols with control messages or models that are never mixed.
 */
class LostPushesTest {
  private static final String RUN =
      "run.seed=7 run.learners=6 run.seconds=8 data.source=digits run.model=softmax"
          + " clock.kind=paced clock.update-rate=20 algorithm.name=";

  @ParameterizedTest
  @ValueSource(strings = {"gossip", "dsgd", "swift", "stardust"})
  void shouldLoseNothingOnAPerfectNetwork(String algorithm) {
    GossipSummary gossip = gossipOf(RUN + algorithm);

    assertThat(gossip.sent()).as("seed 7").isGreaterThan(500);
    assertThat(gossip.lost()).as("seed 7").isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gossip", "swift", "stardust"})
  void shouldLoseTheShareThatTheNetworkDrops(String algorithm) {
    GossipSummary gossip = gossipOf(RUN + algorithm + " network.loss=0.2");

    // Four standard deviations of a binomial share.
    double tolerance = 4 * Math.sqrt(0.2 * 0.8 / gossip.sent());
    assertThat((double) gossip.lost() / gossip.sent())
        .as("seed 7")
        .isCloseTo(0.2, within(tolerance));
  }

  private static GossipSummary gossipOf(String overrides) {
    return RunSummariser.summarise(Configured.run(overrides).measured(), "test", null, null)
        .gossip();
  }
}
