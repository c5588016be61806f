package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All learners move from 0 to the optimum 1. One returns late, from a checkpoint near 0. */
class ReturnFromCheckpointTest {
  private static final long SEED = 31;
  private static final int LEARNERS = 8;
  private static final int RETURNING = 3;
  private static final int PARAMETERS = 40;
  private static final double RETURN_SECONDS = 400;
  private static final double DETECTION_SECONDS = 4;

  static Stream<String> algorithms() {
    return Stream.of(
            List.of("gossip", "gossip half", "exchange"),
            AlgorithmRegistry.names(Timing.ASYNCHRONOUS))
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void shouldNotPullPeersBackToItsCheckpoint(String algorithm) {
    try (BowlCluster bowls = afterReturn(algorithm)) {
      for (double after = 0; after < 40; after += 0.25) {
        bowls.runUntil(RETURN_SECONDS + after);
        for (int id = 0; id < LEARNERS; id++) {
          if (id != RETURNING) {
            assertThat(distanceToOptimum(bowls, id))
                .as("seed %d, learner %d, %s s after the return", SEED, id, after)
                .isLessThan(0.01);
          }
        }
      }
      assertThat(distanceToOptimum(bowls, RETURNING)).as("seed %d", SEED).isLessThan(0.01);
    }
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void shouldSendAgainAfterTheTimeoutWhenAllReturnAtOnce(String algorithm) {
    List<ChurnEvent> events = new ArrayList<>();
    for (int id = 0; id < LEARNERS; id++) {
      events.add(ChurnEvent.of(2.5, id, ChurnEvent.Kind.CRASH));
      events.add(ChurnEvent.of(3, id, ChurnEvent.Kind.JOIN));
    }
    try (BowlCluster bowls = start(algorithm, LEARNERS, events, 0)) {
      bowls.runUntil(3);
      long before = bowls.cluster.counters().get(LearnerCounter.PUSHES_ASKED);

      // The checkpoints are 1 s old, so the silence lasts 4 s.
      bowls.runUntil(6.99);
      assertThat(bowls.cluster.counters().get(LearnerCounter.PUSHES_ASKED)).isEqualTo(before);
      bowls.runUntil(17);
      assertThat(bowls.cluster.counters().get(LearnerCounter.PUSHES_ASKED)).isGreaterThan(before);
    }
  }

  @Test
  void shouldSendNothingBeforePeersKnowOfTheReturnWhereNoModelCanBeAdopted() {
    try (BowlCluster bowls = afterReturn("swift qsgd:4")) {
      long before = pushesOfReturning(bowls);

      bowls.runUntil(RETURN_SECONDS + DETECTION_SECONDS);
      assertThat(pushesOfReturning(bowls)).isEqualTo(before);
      bowls.runUntil(RETURN_SECONDS + DETECTION_SECONDS + 10);
      assertThat(pushesOfReturning(bowls)).isGreaterThan(before);
    }
  }

  @Test
  void shouldTrainOnAsTheOnlyLearner() {
    List<ChurnEvent> events =
        List.of(
            ChurnEvent.of(2.5, 0, ChurnEvent.Kind.CRASH),
            ChurnEvent.of(100, 0, ChurnEvent.Kind.JOIN));
    try (BowlCluster bowls = start("gossip", 1, events, 0)) {
      bowls.runUntil(125);

      assertThat(distanceToOptimum(bowls, 0)).as("seed %d", SEED).isLessThan(0.3);
    }
  }

  private static BowlCluster afterReturn(String algorithm) {
    List<ChurnEvent> events =
        List.of(
            ChurnEvent.of(2.5, RETURNING, ChurnEvent.Kind.CRASH),
            ChurnEvent.of(RETURN_SECONDS, RETURNING, ChurnEvent.Kind.JOIN));
    BowlCluster bowls = start(algorithm, LEARNERS, events, DETECTION_SECONDS);
    bowls.runUntil(RETURN_SECONDS);
    return bowls;
  }

  private static BowlCluster start(
      String algorithm, int learners, List<ChurnEvent> events, double detectionSeconds) {
    LearnerSettings settings =
        BowlCluster.paced(1).withCapacity(new CapacitySettings.Fixed(2)).withGossip(of(algorithm));
    ChurnOptions churn = ChurnOptions.of(events, detectionSeconds).withCheckpointSeconds(2);
    VirtualOptions options = VirtualOptions.DEFAULT.withChurn(churn);
    return new BowlCluster(learners, SEED, id -> settings, id -> 1, PARAMETERS, options).start();
  }

  /** Parses an algorithm's name, optionally followed by a blank and a compression. */
  private static GossipSettings of(String algorithm) {
    String[] words = algorithm.split(" ", -1);
    AlgorithmSettings settings =
        AlgorithmRegistry.get(words[0])
            .configure(words.length == 1 ? Map.of() : Map.of("compression", words[1]));
    return switch (algorithm) {
      case "gossip" -> GossipSettings.PUSH;
      case "exchange" -> GossipSettings.EXCHANGE;
      case "gossip half" -> GossipSettings.compressedPush(settings);
      default -> GossipSettings.asynchronous(settings);
    };
  }

  private static long pushesOfReturning(BowlCluster bowls) {
    return bowls.cluster.learner(RETURNING).counters().get(LearnerCounter.PUSHES_ASKED);
  }

  private static double distanceToOptimum(BowlCluster bowls, int id) {
    double distance = 0;
    for (float value : bowls.cluster.learner(id).parameters().toArray()) {
      distance = Math.max(distance, Math.abs(value - 1));
    }
    return distance;
  }
}
