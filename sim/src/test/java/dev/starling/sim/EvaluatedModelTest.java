package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.learning.Learner;
import dev.starling.learning.settings.EvaluationSettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EvaluatedModelTest {
  private static final String RUN =
      "run.seed=3 run.learners=8 run.updates=0 run.seconds=3 run.model=softmax data.source=digits data.split=sorted steps.size=2 steps.schedule=constant clock.kind=paced ";

  @Test
  void shouldAverageTheModelsFromWhichUpdatesStart() {
    LearnerSettings settings =
        BowlCluster.paced(1).withEvaluation(new EvaluationSettings(0.75, false));
    try (BowlCluster bowls =
        new BowlCluster(1, 1, id -> settings, id -> 1, 1, VirtualOptions.DEFAULT)) {
      bowls.start().runUntil(15);
      Learner learner = bowls.cluster.learner(0);
      double theta = 0;
      double average = 0;
      for (int k = 1; k <= learner.updatesMade(); k++) {
        theta += 0.1 * (1 - theta);
        if (k < learner.updatesMade()) {
          average += Math.max(0.25, 1.0 / k) * (theta - average);
        }
      }

      assertThat(learner.updatesMade()).isGreaterThan(4);
      assertThat((double) learner.parameters().get(0)).isCloseTo(theta, within(1e-5));
      assertThat((double) learner.model().get(0)).isCloseTo(average, within(1e-5));
    }
  }

  @Test
  void shouldEvaluateTheCurrentModelAfterASingleUpdate() {
    String run = RUN + "run.seconds=0 run.updates=1 data.split=iid algorithm.name=gossip ";
    double plain = Configured.worstAccuracy(Configured.run(run));
    double averaged = Configured.worstAccuracy(Configured.run(run + "measuring.ema-decay=0.9"));

    assertThat(plain).as("above chance, unlike the initial model").isGreaterThan(0.15);
    assertThat(averaged).isEqualTo(plain);
  }

  @Test
  void shouldLeaveOutTheLocalStepsSinceTheLastMixing() {
    LearnerSettings settings =
        BowlCluster.paced(1)
            .withEvaluation(new EvaluationSettings(0, true))
            .withGossip(
                GossipSettings.rounds(AlgorithmRegistry.get("local-sgd").configure(Map.of())));
    // The optima are -1 and 1, so every average is 0.
    try (BowlCluster bowls =
        new BowlCluster(2, 1, id -> settings, id -> 2 * id - 1, 1, VirtualOptions.DEFAULT)) {
      bowls.start();
      float farthest = 0;
      for (int second = 1; second < 40; second++) {
        bowls.runUntil(second);
        farthest = Math.max(farthest, bowls.cluster.learner(1).parameters().get(0));
        assertThat(bowls.cluster.learner(1).model().get(0)).isCloseTo(0, within(1e-6f));
      }
      assertThat(farthest).isGreaterThan(0.3f);
    }
  }

  @Test
  void shouldScoreSynchronousLearnersHigherAfterMixing() {
    String run = RUN + "algorithm.name=psgd ";
    double before = Configured.worstAccuracy(Configured.run(run));
    double after = Configured.worstAccuracy(Configured.run(run + "measuring.after-mixing=true"));
    assertThat(after).isGreaterThan(before + 0.05);
  }

  @Test
  void shouldEvaluateTheAverageWithoutChangingTheRun() {
    // An average trails a model that is still improving; it wins once noise dominates.
    String run = RUN + "run.seconds=20 steps.batch=2 algorithm.name=gossip ";
    VirtualOutcome plain = Configured.run(run);
    VirtualOutcome averaged = Configured.run(run + "measuring.ema-decay=0.9");

    assertThat(averaged.traceHash()).isEqualTo(plain.traceHash());
    assertThat(Configured.worstAccuracy(averaged)).isGreaterThan(Configured.worstAccuracy(plain));
  }
}
