package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Half of the learners have the optimum 1 and nine times the samples of the others, whose optimum
 * is 0. The pooled loss has its minimum at 0.9; equal weights would give 0.5.
 */
@Tag("compute")
class UnequalPartitionsTest {
  private static final long SEED = 5;
  private static final int LEARNERS = 4;
  private static final int PARAMETERS = 20;
  private static final int SAMPLES = 50;

  static List<String> algorithms() {
    return AlgorithmRegistry.names();
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void shouldMinimiseThePooledLoss(String algorithm) {
    LearnerSettings base =
        BowlCluster.paced(1)
            .withOptimizer(new OptimizerSettings(StepSchedule.constant(0.01), 0, 0))
            .withCapacity(new CapacitySettings.Fixed(2))
            .withGossip(gossipOf(AlgorithmRegistry.get(algorithm)));
    // A bowl has one sample, so the mean number of samples sets its share: 1.8 or 0.2.
    LearnerSettings large = base.withObjective(new Objective(true, 1 / 1.8, 8));
    LearnerSettings small = base.withObjective(new Objective(true, 1 / 0.2, 8));
    try (BowlCluster bowls =
        new BowlCluster(
            LEARNERS,
            SEED,
            id -> id % 2 == 0 ? large : small,
            id -> id % 2 == 0 ? 1 : 0,
            PARAMETERS,
            VirtualOptions.DEFAULT)) {
      bowls.start();
      // At a constant rate the models keep moving, those of draco by about 0.02.
      double mean = 0;
      for (int sample = 1; sample <= SAMPLES; sample++) {
        bowls.runUntil(750 + 750.0 * sample / SAMPLES);
        mean += bowls.meanParameter() / SAMPLES;
      }

      assertThat(mean).as("seed %d", SEED).isCloseTo(0.9, within(0.04));
    }
  }

  private static GossipSettings gossipOf(AlgorithmSpec spec) {
    return switch (spec.timing()) {
      case SYNCHRONOUS -> GossipSettings.rounds(spec.configure(Map.of()));
      case ASYNCHRONOUS -> GossipSettings.asynchronous(spec.configure(Map.of()));
      case GOSSIP ->
          spec.configure(Map.of()).isAnchored()
              ? GossipSettings.anchoredPush(spec.configure(Map.of()))
              : spec.name().equals("exchange") ? GossipSettings.EXCHANGE : GossipSettings.PUSH;
    };
  }
}
