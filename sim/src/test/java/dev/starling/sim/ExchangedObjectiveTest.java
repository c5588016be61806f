package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.Anchor;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The objective that machines minimize under the paired exchange. The learners of the first machine
 * have the optimum 1, and all others 0. A round trip takes 40 steps, in which a learner without the
 * drift correction would go a third of the way to its own optimum.
 */
class ExchangedObjectiveTest {
  private static final long SEED = 5;
  private static final int PARAMETERS = 20;

  @ParameterizedTest(
      name = "{0} learners on {1} machines, {2} on the first, samples x{3}, speed x{4}")
  @CsvSource({
    "2, 2, 1, 1, 1",
    "4, 4, 1, 1, 1",
    "8, 4, 2, 1, 1",
    "3, 2, 2, 1, 1",
    "4, 3, 2, 1, 1",
    "4, 4, 1, 9, 1",
    "4, 4, 1, 1, 0.25",
    "8, 4, 2, 1, 0.25"
  })
  void shouldKeepEveryLearnerAtTheMinimumOfThePooledLoss(
      int learners, int machines, int onFirst, double samples, double speed) {
    assertPooledMinimum(learners, machines, onFirst, samples, speed, false);
  }

  @ParameterizedTest(
      name = "{0} learners on {1} machines, {2} on the first, samples x{3}, speed x{4}")
  @CsvSource({"4, 1, 1, 9, 1", "4, 1, 2, 0.2, 1", "4, 1, 1, 0.2, 0.5", "4, 4, 1, 9, 1"})
  void shouldKeepThatMinimumIfSmallPartitionsTrainLessOften(
      int learners, int machines, int onFirst, double samples, double speed) {
    assertPooledMinimum(learners, machines, onFirst, samples, speed, true);
  }

  private static void assertPooledMinimum(
      int learners, int machines, int onFirst, double samples, double speed, boolean byFrequency) {
    double allSamples = onFirst * samples + learners - onFirst;
    MachineOptions options =
        MachineOptions.NONE
            .with()
            .count(machines)
            .cores(machines == 1 ? learners : onFirst)
            .latencySeconds(0.02)
            .control(ControlSettings.ofExchange(true, 1, Double.POSITIVE_INFINITY))
            .build();
    try (BowlCluster bowls =
        new BowlCluster(
            learners,
            SEED,
            // A bowl has one sample, so the mean number of samples sets its share.
            id -> settings(allSamples / learners / (id < onFirst ? samples : 1), byFrequency),
            id -> id < onFirst ? 1 : 0,
            id -> id < onFirst ? speed : 1,
            PARAMETERS,
            VirtualOptions.DEFAULT.withMachines(options))) {
      bowls.start().runUntil(10);

      for (int id = 0; id < learners; id++) {
        assertThat((double) bowls.cluster.learner(id).parameters().get(0))
            .as("learner %d, seed %d", id, SEED)
            .isCloseTo(onFirst * samples / allSamples, within(0.03));
      }
    }
  }

  private static LearnerSettings settings(double meanSamples, boolean byFrequency) {
    double frequency = byFrequency ? Math.min(1, 1 / meanSamples) : 1;
    return LearnerSettings.defaults()
        .withOptimizer(new OptimizerSettings(StepSchedule.constant(0.01), 0, 0))
        .withGossip(
            GossipSettings.anchoredPush(
                AlgorithmRegistry.get("anchored-gossip").configure(Map.of())))
        .withObjective(new Objective(true, meanSamples, Anchor.MAX_SCALE, frequency));
  }
}
