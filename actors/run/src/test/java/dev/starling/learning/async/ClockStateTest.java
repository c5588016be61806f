package dev.starling.learning.async;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.learning.QuadraticTask;
import dev.starling.learning.VirtualHost;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Learners on own clocks that are saved and go on. */
class ClockStateTest {
  private static final long SEED = 3;

  @ParameterizedTest
  @MethodSource("names")
  void shouldGoOnFromACheckpointAsIfTheyHadNeverStopped(String algorithm) {
    assertThat(models(algorithm, true)).isDeepEqualTo(models(algorithm, false));
  }

  /** As a run that is resumed again and again. */
  @ParameterizedTest
  @MethodSource("names")
  void shouldStayTogetherInAllTheirLives(String algorithm) {
    Topology topology = Topologies.parse("complete", 5, SEED);
    LearnerSettings settings = settings(algorithm, 400);
    try (VirtualHost host =
        new VirtualHost(topology, i -> settings, i -> new QuadraticTask(i, 1, 7), 0.1, SEED)) {
      for (int life = 1; life < 5; life++) {
        host.runUntil(5 * life);
        host.saveAndRestore(settings, topology, SEED, life);
      }
      host.runUntil(30);
      for (int i = 0; i < 5; i++) {
        // By itself it would be at its optimum, i.
        assertThat(host.learners[i].parameters().get(0))
            .as("learner " + i)
            .isBetween(i == 0 ? 0.1f : 0, i == 4 ? 3.9f : 4);
        assertThat(host.learners[i].counters().get(LearnerCounter.QUARANTINES)).isZero();
      }
    }
  }

  private static LearnerSettings settings(String algorithm, int updates) {
    return LearnerSettings.defaults()
        .withUpdates(new UpdateSettings(1, updates, false, UpdatePace.poisson(10)))
        .withGossip(
            GossipSettings.asynchronous(AlgorithmRegistry.get(algorithm).configure(Map.of())));
  }

  private static float[][] models(String algorithm, boolean isInterrupted) {
    Topology topology = Topologies.parse("complete", 5, SEED);
    LearnerSettings settings = settings(algorithm, 60);
    try (VirtualHost host =
        new VirtualHost(topology, i -> settings, i -> new QuadraticTask(i, 1, 7), 0, SEED)) {
      host.runUntil(3);
      if (isInterrupted) {
        host.saveAndRestore(settings, topology, SEED);
      }
      host.runUntil(5);
      float[][] models = new float[5][];
      for (int i = 0; i < models.length; i++) {
        models[i] = host.learners[i].parameters().toArray();
      }
      return models;
    }
  }

  private static List<String> names() {
    return AlgorithmRegistry.names(Timing.ASYNCHRONOUS);
  }
}
