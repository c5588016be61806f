package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.data.SourceSpec;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.run.Checkpoints;
import dev.starling.run.ChurnPlan;
import dev.starling.run.DataPlacement;
import dev.starling.run.PersonalSettings;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.shard.TablePlan;
import dev.starling.saved.DataPlan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StagedRunTest {
  private static final int STAGES = 3;
  private static final int UPDATES = 300;

  @Test
  void shouldLearnAsWellInStagesThatGossip() {
    VirtualOutcome alone = train(1, 1, AlgorithmSettings.GOSSIP, VirtualRunListener.NONE);
    VirtualOutcome staged =
        train(2 * STAGES, STAGES, AlgorithmSettings.GOSSIP, VirtualRunListener.NONE);

    assertThat(staged.learners()).hasSize(2 * STAGES);
    assertThat(staged.learners().get(0).test().accuracy())
        .isGreaterThan(alone.learners().get(0).test().accuracy() - 0.02);
    assertThat(staged.learners()).allMatch(learner -> learner.updates() == UPDATES);
  }

  @Test
  void shouldLeaveEveryCopyWithTheMean() {
    Map<Integer, float[]> parts = new TreeMap<>();
    train(
        3 * STAGES,
        STAGES,
        AlgorithmRegistry.get("local-sgd").configure(Map.of()),
        new VirtualRunListener() {
          @Override
          public void onStopped(Learner learner) {
            parts.put(learner.id(), learner.parameters().toArray());
          }
        });

    assertThat(parts.get(0).length + parts.get(1).length + parts.get(2).length)
        .as("each parameter is in one mean")
        .isEqualTo(65 * 24 + 2 * 25 * 24 + 25 * 10);
    for (int learner = STAGES; learner < 3 * STAGES; learner++) {
      assertThat(parts.get(learner)).hasSameSizeAs(parts.get(learner % STAGES));
      for (int i = 0; i < parts.get(learner).length; i++) {
        assertThat(parts.get(learner)[i]).isCloseTo(parts.get(learner % STAGES)[i], within(1e-6f));
      }
    }
  }

  @Test
  void shouldTrainStagesThatAreCutAsStated() {
    VirtualOutcome outcome =
        Configured.run(
            "run.seed=7 data.source=digits run.model=mlp:24,24,24 run.stages=2 run.learners=2"
                + " run.updates=600 run.stage-layers=3,1");

    assertThat(Configured.worstAccuracy(outcome)).as("seed 7").isGreaterThan(0.8);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void shouldHealAStageThatHasDiverged(int stage) {
    VirtualOutcome outcome =
        train(
            2 * STAGES,
            STAGES,
            AlgorithmSettings.GOSSIP,
            new VirtualRunListener() {
              @Override
              public void onGrid(VirtualCluster cluster) {
                if (cluster.nowNs() == 100_000_000) {
                  cluster.learner(stage).parameters().fill(Float.NaN);
                }
              }
            });

    assertThat(outcome.counters().get(LearnerCounter.QUARANTINES)).isBetween(1L, 2L * STAGES);
    assertThat(outcome.learners()).allMatch(learner -> learner.updates() == UPDATES);
    assertThat(Configured.worstAccuracy(outcome)).isGreaterThan(0.9);
  }

  @ParameterizedTest
  @ValueSource(strings = {"virtual.step-time=30s", "network.bandwidth=150 network.frame=32"})
  void shouldLearnToWaitForPassesThatTakeMinutes(String slowness) {
    VirtualOutcome outcome =
        Configured.run(
            "data.source=digits run.model=mlp:8,8 run.stages=3 run.updates=20 run.seconds=20000 measuring.grid=100s "
                + slowness);

    assertThat(outcome.learners()).allMatch(learner -> learner.updates() == 20);
  }

  private static VirtualOutcome train(
      int learners, int stages, AlgorithmSettings algorithm, VirtualRunListener listener) {
    RunDescription run =
        new RunDescription(
            "staged",
            7,
            learners,
            new RunDescription.Data(
                SourceSpec.parse("digits"),
                "iid",
                DataPlacement.SHARED,
                false,
                "",
                TablePlan.NONE,
                DataPlan.NONE,
                List.of(),
                "",
                true,
                true),
            "mlp:24,24,24",
            "complete",
            true,
            RunDescription.Limits.of(UPDATES, 0),
            new RunDescription.Steps(
                new UpdateSettings(1, 0, false, UpdatePace.NATURAL),
                16,
                new OptimizerSettings(
                    new StepSchedule(StepSchedule.Shape.COSINE, 0.3, UPDATES, 0), 0, 0),
                true,
                false),
            new RunDescription.Clock("natural", UpdatePace.poisson(10), List.of(1.0), 2, false),
            new RunDescription.Gossip(
                "push",
                "law",
                0,
                CapacitySettings.Law.feedForward(1),
                GossipMixingRule.half(),
                algorithm,
                0,
                ControlSettings.OFF),
            new VersionSettings(1024, 64),
            DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.RESTART_FROM_PUSH),
            new RunDescription.Measuring(5, false, 0.1, 5, 0, false),
            RunDescription.Faults.NONE,
            ChurnPlan.NONE,
            Checkpoints.NONE,
            "",
            stages,
            List.of(),
            List.of(),
            PrivacySettings.OFF,
            PersonalSettings.NONE);
    return VirtualRun.run(RunAssembly.open(run), VirtualOptions.DEFAULT, listener);
  }
}
