package dev.starling.cluster.reporter;

import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.messages.NodeMemory;
import dev.starling.learning.stage.StageLoad;
import dev.starling.run.RunAssembly;
import java.util.List;

/**
 * What a node finds out about itself before it has learners.
 *
 * @param loads by stage; empty, and the strength unknown, where the model is not cut
 */
record Readiness(NodeMemory memory, NodeStrength strength, List<StageLoad> loads) {
  /** Blocks. */
  static Readiness measure(RunAssembly run, NodeContext node) {
    return run.description().isStaged()
        ? new Readiness(
            NodeMemory.measure(),
            NodeStrength.measure(node.route().host(), node.clock()),
            run.stageLoads())
        : new Readiness(NodeMemory.measure(), NodeStrength.UNKNOWN, List.of());
  }
}
