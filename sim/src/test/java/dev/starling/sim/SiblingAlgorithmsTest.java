package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each algorithm must differ from its nearest sibling by more than rounding. */
@Tag("compute")
class SiblingAlgorithmsTest {
  private static final String RUN =
      "run.seed=3 run.learners=7 run.updates=110 data.source=digits data.split=sorted"
          + " steps.batch=4 steps.size=0.1 steps.schedule=constant clock.kind=paced"
          + " network.latency=fixed:0.2 algorithm.name=";

  /** The learners' test losses by algorithm. Many algorithms occur in several pairs. */
  private static final Map<String, double[]> LOSSES = new HashMap<>();

  @ParameterizedTest
  @CsvSource({
    "exchange, gossip",
    "ad-psgd, exchange",
    "push-sum, wait-free-epidemic algorithm.fanout-fraction=1",
    "fresh-gradient, swift",
    "stardust, fresh-gradient",
    "age-aware, wait-free-epidemic",
    "buffered, wait-free-epidemic",
    "gossip-learning, wait-free-epidemic algorithm.fanout-fraction=0.1",
    "divshare, wait-free-epidemic",
    "noloco, noloco algorithm.outer-lr=1 algorithm.outer-momentum=0",
    "draco, wait-free-epidemic algorithm.fanout-fraction=0.5",
    "local-sgd, psgd",
    "vrl-sgd, local-sgd",
    "sparta, psgd",
    "savic, local-sgd",
    "dsgd run.topology=ring, psgd",
    "dsgd-awc, dsgd",
    "dmsgd, dsgd",
    "qg-dmsgd, dsgd",
    "qg-dmsgd run.topology=ring, dmsgd run.topology=ring",
    "gradient-tracking run.topology=ring, dsgd run.topology=ring",
    "exact-diffusion run.topology=ring, dsgd run.topology=ring",
    "d2 run.topology=ring, exact-diffusion run.topology=ring",
    "choco run.topology=ring, dsgd run.topology=ring",
    "adagossip run.topology=ring, choco run.topology=ring algorithm.consensus-lr=0.1",
    "gossip-pga run.topology=ring, dsgd run.topology=ring",
    "gossip-aga run.topology=ring, gossip-pga run.topology=ring",
    "diloco, local-sgd algorithm.sync-period=50",
    "streaming-diloco, diloco",
    "fedpbc, psgd",
    "teleportation, dsgd run.topology=ring",
    "teleportation-search, teleportation",
    "epidemic, dsgd run.topology=ring"
  })
  void shouldEndWithOtherModelsThanItsSibling(String algorithm, String sibling) {
    assertThat(largestLossDifference(algorithm, sibling)).isGreaterThan(1e-3);
  }

  @Test
  void shouldEqualEpidemicLearningWhenAgeDoesNotCount() {
    String ageless = "age-aware algorithm.age-scale=100000000";

    assertThat(largestLossDifference(ageless, "wait-free-epidemic")).isLessThan(1e-4);
  }

  private static double largestLossDifference(String algorithm, String sibling) {
    double[] one = LOSSES.computeIfAbsent(algorithm, SiblingAlgorithmsTest::losses);
    double[] other = LOSSES.computeIfAbsent(sibling, SiblingAlgorithmsTest::losses);
    return IntStream.range(0, one.length)
        .mapToDouble(id -> Math.abs(one[id] - other[id]))
        .max()
        .orElseThrow();
  }

  private static double[] losses(String algorithm) {
    return Configured.run(RUN + algorithm).learners().stream()
        .mapToDouble(learner -> learner.test().loss())
        .toArray();
  }
}
