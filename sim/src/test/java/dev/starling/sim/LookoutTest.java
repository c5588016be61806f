package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.run.Latency;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Learners that are read ahead do what they would have done without. */
class LookoutTest {
  private static final long SEED = 22;
  private static final int LEARNERS = 1_600;

  /** The hashes are those of a host that read nothing ahead, and packed no versions. */
  @ParameterizedTest
  @CsvSource({
    "pushes, 4411bacac45291b4",
    "exchanges, 1238f42fbe8498e0",
    "latency, 41223216f30a3a16",
    "churn, cc51f5dfe96877de"
  })
  void shouldChangeNothingOfARun(String with, String traceHash) {
    LearnerSettings settings =
        BowlCluster.paced(1)
            .withCapacity(new CapacitySettings.Fixed(2))
            .withGossip(with.equals("exchanges") ? GossipSettings.EXCHANGE : GossipSettings.PUSH);
    VirtualOptions options =
        switch (with) {
          case "latency" ->
              VirtualOptions.DEFAULT.withNetwork(
                  NetworkOptions.PERFECT.withLatency(Latency.fixed(0.1)));
          case "churn" ->
              VirtualOptions.DEFAULT.withChurn(new ChurnOptions(List.of(), 60, 3, true, 2, 4));
          default -> VirtualOptions.DEFAULT;
        };

    try (BowlCluster bowls = new BowlCluster(LEARNERS, SEED, id -> settings, id -> 1, 3, options)) {
      bowls.start().runUntil(12);

      assertThat(Long.toHexString(bowls.cluster.traceHash()))
          .as("seed %d", SEED)
          .isEqualTo(traceHash);
    }
    assertThat(LEARNERS).isGreaterThanOrEqualTo(Lookout.LEAST_LEARNERS);
  }
}
