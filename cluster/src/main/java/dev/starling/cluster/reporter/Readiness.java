package dev.starling.cluster.reporter;

import dev.starling.cluster.measure.NodeStrength;
import dev.starling.learning.stage.StageLoad;
import dev.starling.measure.NodeMemory;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.List;

/**
 * The measurements that a node takes before it hosts learners.
 *
 * @param loads by stage; empty without pipeline parallelism
 */
record Readiness(NodeMemory memory, NodeStrength strength, List<StageLoad> loads) {
  /**
   * Measures the node; blocks.
   *
   * @param hasOtherHosts whether any node is on another machine; nodes on one machine are equally
   *     fast
   */
  static Readiness measure(RunAssembly assembly, NodeContext node, boolean hasOtherHosts) {
    RunDescription run = assembly.description();
    boolean isCompared = run.isStaged() || (hasOtherHosts && maySpare(run));
    return new Readiness(
        NodeMemory.measure(run.learners()),
        isCompared ? NodeStrength.measure(node.route().host(), node.clock()) : NodeStrength.UNKNOWN,
        run.isStaged() ? assembly.stageLoads() : List.of());
  }

  /** Returns whether the run may leave a slow node without learners. */
  static boolean maySpare(RunDescription run) {
    // Primal gossip waits for a slow node only if each learner has a limit of its own.
    boolean waitsForSlowest =
        run.gossip().algorithm().isPrimal()
            ? run.limits().updates() > 0 && !run.limits().areUpdatesShared()
            : run.clock().lead() > 0;
    return run.clock().sparesSlowNodes()
        && waitsForSlowest
        && !run.clock().isPaced()
        && !run.data().placement().isLocal();
  }
}
