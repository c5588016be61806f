package dev.starling.run;

import dev.starling.check.Check;
import java.util.List;

/** Rejects settings that are incompatible with pipeline stages. Stateless. */
final class StageRules {
  private StageRules() {}

  /**
   * Validates a run with more than one stage.
   *
   * @throws IllegalArgumentException with the setting that would be valid
   */
  static void require(
      int stages,
      int learners,
      RunDescription.Data data,
      String topology,
      RunDescription.Steps steps,
      RunDescription.Clock clock,
      RunDescription.Gossip gossip,
      ChurnPlan churn) {
    if (learners % stages != 0) {
      int fewer = Math.max(stages, learners - learners % stages);
      throw new IllegalArgumentException(
          "run.stages = %d needs a learner for each stage of each replica: run.learners = %d leaves %d over; %d would do"
              .formatted(stages, learners, learners % stages, fewer));
    }
    require(
        !data.placement().isLocal(), stages, "data that all nodes read: data.placement = shared");
    require(topology.equals("complete"), stages, "run.topology = complete");
    require(!gossip.isCompressedPush(), stages, "algorithm.compression = none");
    require(!steps.atomic(), stages, "steps.atomic = false: each step waits for a micro-batch");
    require(!clock.isPaced(), stages, "clock.kind = natural");
    require(
        churn.equals(ChurnPlan.NONE),
        stages,
        "a run without churn: no churn.events and churn.trace");
    require(
        gossip.isInRounds()
            || !(gossip.isByUpdates()
                || gossip.algorithm().isCustom()
                || gossip.algorithm().keepsAverage()),
        stages,
        "--algorithm gossip, or a synchronous one such as local-sgd");
  }

  static void requireNodes(int stages, int learners, List<String> nodes) {
    if (!nodes.isEmpty() && stages == 1) {
      throw new IllegalArgumentException("run.stage-nodes needs run.stages above 1");
    }
    if (!nodes.isEmpty() && nodes.size() != learners) {
      throw new IllegalArgumentException(
          "run.stage-nodes must name a node for each of the %d learners, and names %d"
              .formatted(learners, nodes.size()));
    }
  }

  static void requireLayers(int stages, List<Integer> layers) {
    if (!layers.isEmpty() && stages == 1) {
      throw new IllegalArgumentException("run.stage-layers needs run.stages above 1");
    }
    if (!layers.isEmpty() && (layers.size() != stages || layers.stream().anyMatch(n -> n < 1))) {
      throw new IllegalArgumentException(
          "run.stage-layers must give each of the %d stages at least one layer, was %s"
              .formatted(stages, layers));
    }
  }

  private static void require(boolean isGiven, int stages, String what) {
    Check.argument(isGiven, "run.stages = %d needs %s", stages, what);
  }
}
