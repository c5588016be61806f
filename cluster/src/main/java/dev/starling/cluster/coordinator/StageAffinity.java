package dev.starling.cluster.coordinator;

import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.placement.StagePlanner;
import dev.starling.learning.stage.StageLoad;
import dev.starling.run.RunDescription;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Assigns each pipeline stage to a node, as configured or as {@link StagePlanner} proposes. A stage
 * keeps its node until that node departs, because a stage that was started on two nodes would run
 * on both. Used by one thread.
 */
final class StageAffinity {
  private final RunDescription run;

  /** By learner id; null if unassigned. */
  private final RunNode[] nodeByLearner;

  /** The capacities of the nodes that can take stages. */
  private final Map<RunNode, NodeStrength> strengths = new HashMap<>();

  /**
   * By learner id, the address of its node in the backup, until that node answers this coordinator.
   */
  private final Map<Integer, String> recalled = new HashMap<>();

  private List<StageLoad> loads = List.of();

  StageAffinity(RunDescription run) {
    this.run = run;
    nodeByLearner = new RunNode[run.isStaged() ? run.learners() : 0];
  }

  void hear(RunNode node, CoordinatorMessage.NodePrepared prepared) {
    strengths.put(node, prepared.strength());
    loads = prepared.loads();
    for (int learner = 0; learner < nodeByLearner.length; learner++) {
      if (recalled.remove(learner, NodeAddress.text(node.address()))) {
        nodeByLearner[learner] = node;
      }
    }
  }

  /** Keeps the backup's assignment until its nodes are known to have departed. */
  void resume(RunBackup record) {
    for (int learner = 0; learner < nodeByLearner.length; learner++) {
      if (record.nodeByLearner()[learner] >= 0) {
        recalled.put(learner, record.nodes().get(record.nodeByLearner()[learner]));
      }
    }
  }

  /** Forgets the nodes that are not among {@code addresses}, the remaining members. */
  void retain(Set<String> addresses) {
    recalled.values().retainAll(addresses);
    strengths.keySet().removeIf(node -> !addresses.contains(NodeAddress.text(node.address())));
  }

  /**
   * Notes that a learner has left its slot because its node is leaving. The stage is reassigned
   * only after the node has gone: the node may be the coordinator's, whose successor would not know
   * the new assignment.
   */
  void leaves(int learner) {
    if (run.isStaged()) {
      strengths.remove(nodeByLearner[learner]);
    }
  }

  void remove(RunNode gone) {
    strengths.remove(gone);
    Arrays.setAll(
        nodeByLearner, learner -> nodeByLearner[learner] == gone ? null : nodeByLearner[learner]);
  }

  /** Returns why the run cannot begin on {@code all}; empty if it can. */
  Optional<String> refusal(Collection<RunNode> all) {
    List<String> names = all.stream().map(RunNode::name).sorted().toList();
    return run.stageNodes().stream()
        .filter(name -> !names.contains(name))
        .findFirst()
        .map(
            name ->
                "run.stage-nodes names %s, but the nodes are %s"
                    .formatted(name, String.join(", ", names)));
  }

  /**
   * Assigns a node to each stage that has none.
   *
   * @return one message per new assignment
   */
  List<String> place() {
    int[] open =
        IntStream.range(0, nodeByLearner.length)
            .filter(learner -> nodeByLearner[learner] == null)
            .toArray();
    if (open.length == 0 || strengths.isEmpty() || !recalled.isEmpty()) {
      return List.of();
    }
    List<RunNode> nodes =
        strengths.keySet().stream().sorted(Comparator.comparing(RunNode::name)).toList();
    int[] plan =
        new StagePlanner(loads, nodes.stream().map(strengths::get).toList())
            .complete(
                IntStream.range(0, nodeByLearner.length)
                    .map(learner -> given(learner, nodes))
                    .toArray());
    for (int learner : open) {
      nodeByLearner[learner] = nodes.get(plan[learner]);
    }
    return Arrays.stream(open).mapToObj(this::line).toList();
  }

  /** Returns the node of a stage, if it has one that is ready. */
  Optional<RunNode> home(int learner) {
    return Optional.ofNullable(nodeByLearner[learner]).filter(strengths::containsKey);
  }

  private int given(int learner, List<RunNode> nodes) {
    if (nodeByLearner[learner] != null) {
      return nodes.indexOf(nodeByLearner[learner]);
    }
    return run.stageNodes().isEmpty()
        ? StagePlanner.OPEN
        : nodes.stream().map(RunNode::name).toList().indexOf(run.stageNodes().get(learner));
  }

  private String line(int learner) {
    int stage = learner % run.stages();
    return String.format(
        Locale.ROOT,
        "replica %d, stage %d (%,.1f MB) on %s (%s)",
        learner / run.stages(),
        stage,
        Math.max(0.1, loads.get(stage).memoryBytes() / 1e6),
        nodeByLearner[learner].name(),
        strengths.get(nodeByLearner[learner]).text());
  }
}
