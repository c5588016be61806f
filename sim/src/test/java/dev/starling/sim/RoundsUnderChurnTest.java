package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A schedule that spans many rounds must continue although the membership changes more often. */
class RoundsUnderChurnTest {
  private static final long SEED = 7;
  private static final int LEARNERS = 4;
  private static final int PARAMETERS = 20;
  private static final int SECONDS = 600;

  @ParameterizedTest
  @CsvSource({
    "local-sgd, sync-period, 50",
    "vrl-sgd, sync-period, 50",
    "diloco, sync-period, 50",
    "streaming-diloco, sync-period, 50",
    "sparta, fragments, 20",
    "fedpbc, participation, 0.2"
  })
  void shouldAverageEveryParameterOfEveryLearner(String algorithm, String key, String value) {
    List<ChurnEvent> events = new ArrayList<>();
    for (int second = 4; second < SECONDS; second += 8) {
      events.add(ChurnEvent.of(second, LEARNERS - 1, ChurnEvent.Kind.CRASH));
      events.add(ChurnEvent.of(second + 4, LEARNERS - 1, ChurnEvent.Kind.JOIN));
    }
    LearnerSettings settings =
        BowlCluster.paced(1)
            .withGossip(
                GossipSettings.rounds(
                    AlgorithmRegistry.get(algorithm).configure(Map.of(key, value))));
    VirtualOptions options =
        VirtualOptions.DEFAULT.withChurn(ChurnOptions.of(events, 0.5).withCheckpointSeconds(1));
    // Learner 0 starts at its optimum 0, so only averaging moves its parameters.
    try (BowlCluster bowls =
        new BowlCluster(LEARNERS, SEED, id -> settings, id -> id, PARAMETERS, options)) {
      bowls.start();
      int[] timesAveraged = new int[PARAMETERS];
      float[] before = new float[PARAMETERS];
      for (int second = 1; second <= SECONDS; second++) {
        bowls.runUntil(second);
        float[] after = bowls.cluster.learner(0).parameters().toArray();
        for (int i = 0; i < PARAMETERS; i++) {
          timesAveraged[i] += after[i] > before[i] ? 1 : 0;
        }
        before = after;
      }

      for (int i = 0; i < PARAMETERS; i++) {
        assertThat(timesAveraged[i]).as("seed %d, parameter %d", SEED, i).isGreaterThan(4);
      }
    }
  }
}
