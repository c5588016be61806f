package dev.starling.cluster.coordinator;

import dev.starling.cluster.measure.NodeStrength;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.placement.StagePlanner;
import dev.starling.data.HeapFullException;
import dev.starling.learning.stage.StageFit;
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
import java.util.stream.IntStream;

/**
 * Assigns each pipeline stage to a node, as configured or as {@link StagePlanner} proposes. A stage
 * keeps its node until that node departs. Used by one thread.
 */
final class StageAffinity {
  private final RunDescription run;

  /** By learner id; null if unassigned. */
  private final RunNode[] nodeByLearner;

  /** The capacities of the nodes that can take stages. */
  private final Map<RunNode, NodeStrength> strengths = new HashMap<>();

  private List<StageLoad> loads = List.of();

  StageAffinity(RunDescription run) {
    this.run = run;
    nodeByLearner = new RunNode[run.isStaged() ? run.learners() : 0];
  }

  void hear(RunNode node, NodeState.Prepared prepared) {
    strengths.put(node, prepared.strength());
    loads = prepared.loads();
  }

  /** Leaves a stage on the node where a new coordinator finds it. */
  void keep(int learner, RunNode node) {
    if (run.isStaged() && strengths.containsKey(node)) {
      nodeByLearner[learner] = node;
    }
  }

  void remove(RunNode gone) {
    strengths.remove(gone);
    Arrays.setAll(
        nodeByLearner, learner -> nodeByLearner[learner] == gone ? null : nodeByLearner[learner]);
  }

  /** Returns why the run cannot begin on {@code all}; empty if it can. */
  Optional<NodeState.Failure> refusal(Collection<RunNode> all) {
    List<String> names = all.stream().map(RunNode::name).sorted().toList();
    return run.stageNodes().stream()
        .filter(name -> !names.contains(name))
        .findFirst()
        .map(name ->
            "run.stage-nodes names %s, but the nodes are %s"
                .formatted(name, String.join(", ", names)))
        .map(cause -> new NodeState.Failure(cause, FaultKind.OTHER))
        .or(() -> firstMisfit().map(cause -> new NodeState.Failure(cause, FaultKind.HEAP)));
  }

  private Optional<String> firstMisfit() {
    // With a balanced cut, each node has already checked the mean stage against its own heap.
    if (run.stageLayers().isEmpty() || strengths.isEmpty()) {
      return Optional.empty();
    }
    List<RunNode> plan = plan();
    return IntStream.range(0, plan.size())
        .mapToObj(learner -> misfit(learner % run.stages(), plan.get(learner)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  /** Returns why a node could not save a stage at the end of the run; empty if it can. */
  private Optional<String> misfit(int stage, RunNode node) {
    long bytes = loads.get(stage).parameterBytes(stage, run.stages());
    long heapBytes = strengths.get(node).memoryBytes();
    return heapBytes == 0 || bytes <= StageFit.SAVED_SHARE * heapBytes
        ? Optional.empty()
        : Optional.of(
            HeapFullException.of("saving stage %d on %s".formatted(stage, node.name()), bytes, null)
                .getMessage());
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
    if (open.length == 0 || strengths.isEmpty()) {
      return List.of();
    }
    List<RunNode> plan = plan();
    for (int learner : open) {
      nodeByLearner[learner] = plan.get(learner);
    }
    return Arrays.stream(open).mapToObj(this::line).toList();
  }

  /** Returns a node for each learner, without assigning it. */
  private List<RunNode> plan() {
    List<RunNode> nodes =
        strengths.keySet().stream().sorted(Comparator.comparing(RunNode::name)).toList();
    int[] plan =
        new StagePlanner(loads, nodes.stream().map(strengths::get).toList())
            .complete(
                IntStream.range(0, nodeByLearner.length)
                    .map(learner -> given(learner, nodes))
                    .toArray());
    return Arrays.stream(plan).mapToObj(nodes::get).toList();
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
        "replica %d, stage %d (%,.1f MB) on %s (%s)%s",
        learner / run.stages(),
        stage,
        Math.max(0.1, loads.get(stage).memoryBytes() / 1e6),
        nodeByLearner[learner].name(),
        strengths.get(nodeByLearner[learner]).text(),
        misfit(stage, nodeByLearner[learner]).map("; warning: "::concat).orElse(""));
  }
}
