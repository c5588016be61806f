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
 * On which node each stage of a model is to live: as the run names them, or as {@link StagePlanner}
 * finds. A stage keeps its node until that goes, since one that was told to start on two would live
 * on both. Used by one thread.
 */
final class StageAffinity {
  private final RunDescription run;

  /** By learner; null for none. */
  private final RunNode[] homes;

  /** Of the nodes that can take stages. */
  private final Map<RunNode, NodeStrength> strengths = new HashMap<>();

  /** By learner: the address of a node that has it, and has not answered this coordinator yet. */
  private final Map<Integer, String> recalled = new HashMap<>();

  private List<StageLoad> loads = List.of();

  StageAffinity(RunDescription run) {
    this.run = run;
    homes = new RunNode[run.isStaged() ? run.learners() : 0];
  }

  void hear(RunNode node, CoordinatorMessage.NodePrepared prepared) {
    strengths.put(node, prepared.strength());
    loads = prepared.loads();
    for (int learner = 0; learner < homes.length; learner++) {
      if (recalled.remove(learner, NodeAddress.text(node.address()))) {
        homes[learner] = node;
      }
    }
  }

  /** Stages are where a former coordinator knew them, until their nodes are known to be gone. */
  void resume(RunBackup record) {
    for (int learner = 0; learner < homes.length; learner++) {
      if (record.homes()[learner] >= 0) {
        recalled.put(learner, record.nodes().get(record.homes()[learner]));
      }
    }
  }

  /** The nodes at these addresses are all that are left, reachable or not. */
  void retain(Set<String> addresses) {
    recalled.values().retainAll(addresses);
    strengths.keySet().removeIf(node -> !addresses.contains(NodeAddress.text(node.address())));
  }

  /**
   * A learner has given up its slot, which it does when its node leaves. It gets another once that
   * is gone: it may be the coordinator's, and the next coordinator would not know where it went.
   */
  void leaves(int learner) {
    if (run.isStaged()) {
      strengths.remove(homes[learner]);
    }
  }

  void remove(RunNode gone) {
    strengths.remove(gone);
    Arrays.setAll(homes, learner -> homes[learner] == gone ? null : homes[learner]);
  }

  /** Why the run cannot begin on {@code all}; empty when it can. */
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
   * Finds a node for each stage that has none.
   *
   * @return a line for each of them
   */
  List<String> place() {
    int[] open =
        IntStream.range(0, homes.length).filter(learner -> homes[learner] == null).toArray();
    if (open.length == 0 || strengths.isEmpty() || !recalled.isEmpty()) {
      return List.of();
    }
    List<RunNode> nodes =
        strengths.keySet().stream().sorted(Comparator.comparing(RunNode::name)).toList();
    int[] plan =
        new StagePlanner(loads, nodes.stream().map(strengths::get).toList())
            .complete(
                IntStream.range(0, homes.length).map(learner -> given(learner, nodes)).toArray());
    for (int learner : open) {
      homes[learner] = nodes.get(plan[learner]);
    }
    return Arrays.stream(open).mapToObj(this::line).toList();
  }

  /** The node of a stage, when it has one that is ready for it. */
  Optional<RunNode> home(int learner) {
    return Optional.ofNullable(homes[learner]).filter(strengths::containsKey);
  }

  private int given(int learner, List<RunNode> nodes) {
    if (homes[learner] != null) {
      return nodes.indexOf(homes[learner]);
    }
    return run.stageNodes().isEmpty()
        ? StagePlanner.OPEN
        : nodes.stream().map(RunNode::name).toList().indexOf(run.stageNodes().get(learner));
  }

  private String line(int learner) {
    int stage = learner % run.stages();
    return String.format(
        Locale.ROOT,
        "copy %d, stage %d (%,.1f MB) on %s (%s)",
        learner / run.stages(),
        stage,
        Math.max(0.1, loads.get(stage).memoryBytes() / 1e6),
        homes[learner].name(),
        strengths.get(homes[learner]).text());
  }
}
