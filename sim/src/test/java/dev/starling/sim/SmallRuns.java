package dev.starling.sim;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.data.SourceSpec;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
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
import dev.starling.run.RunDescription;
import dev.starling.run.RunDescriptionBuilder;
import dev.starling.run.shard.TablePlan;
import dev.starling.saved.DataPlan;
import java.util.List;

/** Small runs on the digits, for tests. */
final class SmallRuns {
  private SmallRuns() {}

  static RunDescription paced(long seed, int learners, long updates) {
    return of("softmax", seed, learners, updates);
  }

  static RunDescription of(String model, long seed, int learners, long updates) {
    return run(seed, learners, model, RunDescription.Limits.of(updates, 0), "paced");
  }

  static RunDescription natural(long seed, int learners, double seconds) {
    return run(seed, learners, "softmax", RunDescription.Limits.of(0, seconds), "natural");
  }

  private static RunDescription run(
      long seed, int learners, String model, RunDescription.Limits limits, String clock) {
    return RunDescriptionBuilder.builder()
        .id("small")
        .seed(seed)
        .learners(learners)
        .data(
            new RunDescription.Data(
                SourceSpec.parse("digits"),
                "dirichlet:0.5",
                DataPlacement.SHARED,
                false,
                "",
                TablePlan.NONE,
                DataPlan.NONE,
                List.of(),
                "",
                true,
                true))
        .model(model)
        .topology("complete")
        .commonInit(true)
        .limits(limits)
        .steps(
            new RunDescription.Steps(
                new UpdateSettings(1, 0, false, UpdatePace.NATURAL),
                16,
                new OptimizerSettings(StepSchedule.constant(0.3), 0, 0),
                true,
                false))
        .clock(new RunDescription.Clock(clock, new UpdatePace(10, 0), List.of(1.0), 0, false))
        .gossip(
            new RunDescription.Gossip(
                "push",
                "law",
                0,
                CapacitySettings.Law.feedForward(1),
                GossipMixingRule.half(),
                AlgorithmSettings.GOSSIP,
                0,
                ControlSettings.OFF))
        .versions(new VersionSettings(1024, 64))
        .divergence(
            DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.RESTART_FROM_PUSH))
        .measuring(new RunDescription.Measuring(5, false, 0.1, 5, 0, false))
        .faults(RunDescription.Faults.NONE)
        .churn(ChurnPlan.NONE)
        .checkpoints(Checkpoints.NONE)
        .from("")
        .stages(1)
        .stageNodes(List.of())
        .stageLayers(List.of())
        .privacy(PrivacySettings.OFF)
        .personal(PersonalSettings.NONE)
        .build();
  }
}
