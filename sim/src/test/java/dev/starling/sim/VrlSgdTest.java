package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnOptions;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Four learners with quadratic objectives. The even ones have the optimum 1 and nine times the
 * samples of the odd ones, whose optimum is 0, so the pooled loss has its minimum at 0.9.
 */
class VrlSgdTest {
  private static final long SEED = 5;
  private static final int LEARNERS = 4;
  private static final int PERIOD = 20;
  private static final int SECONDS = 1_500;
  private static final StepSchedule CONSTANT = StepSchedule.constant(0.05);
  private static final Offset<Double> TOLERANCE = within(1e-4);

  @Test
  void shouldReachThePooledOptimumThatLocalSgdMisses() {
    assertAllAt(0.9, new OptimizerSettings(CONSTANT, 0, 0), ChurnOptions.NONE);

    // In a period, a learner covers 1 − (1 − 0.05·s)²⁰ of the way to its optimum: 0.848 at the
    // scale 1.8 and 0.182 at 0.2. The averages therefore settle at 0.848/(0.848 + 0.182).
    try (BowlCluster bowls =
        bowls("local-sgd", new OptimizerSettings(CONSTANT, 0, 0), ChurnOptions.NONE)) {
      bowls.start().runUntil(SECONDS);
      assertThat(bowls.meanParameter()).as("seed %d", SEED).isCloseTo(0.823, within(0.03));
    }
  }

  /** The learners step at random times, so each has another sum of rates in a period. */
  @Test
  void shouldReachThePooledOptimumUnderAScheduleByTime() {
    StepSchedule cosine =
        new StepSchedule(StepSchedule.Shape.COSINE, 0.05, 0, SECONDS * BowlCluster.SECOND);

    assertAllAt(0.9, new OptimizerSettings(cosine, 0, 0), ChurnOptions.NONE);
  }

  @Test
  void shouldReachThePooledOptimumWithMomentum() {
    OptimizerSettings momentum = new OptimizerSettings(StepSchedule.constant(0.02), 0.5, 0);

    assertAllAt(0.9, momentum, ChurnOptions.NONE);
  }

  @Test
  void shouldReachTheOptimumOfTheRemainingLearnersAfterACrash() {
    ChurnOptions crash =
        ChurnOptions.of(List.of(ChurnEvent.of(300, 0, ChurnEvent.Kind.CRASH)), 0.5);

    assertAllAt(1.8 / (1.8 + 2 * 0.2), new OptimizerSettings(CONSTANT, 0, 0), crash);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 7})
  void shouldReachThePooledOptimumAfterALearnerReturns(double checkpointSeconds) {
    List<ChurnEvent> events =
        List.of(
            ChurnEvent.of(300, 0, ChurnEvent.Kind.CRASH),
            ChurnEvent.of(500, 0, ChurnEvent.Kind.JOIN));
    ChurnOptions churn = ChurnOptions.of(events, 0.5).withCheckpointSeconds(checkpointSeconds);

    assertAllAt(0.9, new OptimizerSettings(CONSTANT, 0, 0), churn);
  }

  private static void assertAllAt(double optimum, OptimizerSettings optimizer, ChurnOptions churn) {
    try (BowlCluster bowls = bowls("vrl-sgd", optimizer, churn)) {
      bowls.start().runUntil(SECONDS);
      assertThat(bowls.cluster.live().stream().boxed())
          .hasSizeGreaterThanOrEqualTo(LEARNERS - 1)
          .allSatisfy(id ->
              assertThat((double) bowls.cluster.learner(id).parameters().get(0))
                  .as("seed %d, learner %d", SEED, id)
                  .isCloseTo(optimum, TOLERANCE));
    }
  }

  private static BowlCluster bowls(
      String algorithm, OptimizerSettings optimizer, ChurnOptions churn) {
    LearnerSettings base =
        BowlCluster.paced(1)
            .withOptimizer(optimizer)
            .withGossip(
                GossipSettings.rounds(
                    AlgorithmRegistry.get(algorithm)
                        .configure(Map.of("sync-period", "" + PERIOD))));
    // A bowl has one sample, so the mean number of samples sets its scale: 1.8 or 0.2.
    return new BowlCluster(
        LEARNERS,
        SEED,
        id -> base.withObjective(new Objective(true, id % 2 == 0 ? 1 / 1.8 : 1 / 0.2, 8)),
        id -> id % 2 == 0 ? 1 : 0,
        1,
        VirtualOptions.DEFAULT.withChurn(churn));
  }
}
