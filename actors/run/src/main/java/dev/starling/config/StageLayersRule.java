package dev.starling.config;

import static dev.starling.keys.Keys.STAGES;
import static dev.starling.keys.Keys.STAGE_LAYERS;

import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.keys.Key;
import dev.starling.learning.stage.StageFit;
import dev.starling.learning.stage.StageFit.Host;
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses where a model is cut into pipeline stages, in the two steps of {@link LearnerRules}. The
 * run directory stores the choice, so that a resumed run still fits its checkpoints.
 *
 * <p>The cut is fitted if the heaps differ by a fifth or more and balanced stages would take over
 * half of the smallest, or if one node is at least twice as fast as another. It is not fitted if
 * {@code run.stage-layers} or {@code run.stage-nodes} is set. {@code --dry-run} shows the fitted
 * layers, but not the memory or the node of a stage. It shows {@code balanced} for a cut that is
 * not fitted, also when it cannot reach the nodes.
 */
final class StageLayersRule {
  private static final String BALANCED = "balanced";

  static final Rule<String> RULE = Rule.of(STAGE_LAYERS, StageLayersRule::balanced).reads(STAGES);

  private StageLayersRule() {}

  private static Choice<String> balanced(Inputs in) {
    return in.get(STAGES) > 1 ? Choice.of(BALANCED, "stages of about equal memory") : null;
  }

  /** Returns the number of layers in each stage; empty for balanced stages. */
  static List<Integer> parse(Settings settings) {
    String text = settings.get(STAGE_LAYERS);
    // A run without stages leaves the key at auto.
    if (text.equals(BALANCED) || text.equals(Key.AUTO)) {
      return List.of();
    }
    if (!text.matches(" *\\d{1,6} *(, *\\d{1,6} *)*")) {
      throw settings.refused(
          STAGE_LAYERS.name(), "must be auto, balanced, or a number for each stage, such as 1,1,4");
    }
    return Stream.of(text.split(",", -1)).map(String::strip).map(Integer::valueOf).toList();
  }

  /**
   * Fits the cut to the nodes.
   *
   * @return empty if the balanced cut serves, if the nodes' heaps are unknown, or if the data or
   *     the model are invalid, which the run reports
   */
  static Optional<Choice<String>> on(Hardware hardware, RunDescription run, DataPreview data) {
    List<NodeCapacity> nodes = hardware.nodes();
    if (nodes.size() < 2 || nodes.stream().anyMatch(node -> node.heapBytes() == 0)) {
      return Optional.empty();
    }
    return data.layerParameters(run.model())
        .filter(layers -> layers.length >= run.stages())
        .flatMap(layers -> StageFit.of(layers, hosts(nodes, run)))
        .map(cut -> Choice.of(counts(cut), "fitted to the nodes' heaps and speeds").announced());
  }

  /**
   * Returns the resources on which each stage can count in all of its replicas. The learners are
   * dealt to the nodes, the largest first, and share their node's heap. Speed counts only if every
   * learner has a node to itself, because the placement otherwise ranks it last.
   */
  private static List<Host> hosts(List<NodeCapacity> nodes, RunDescription run) {
    boolean comparesSpeeds =
        nodes.size() >= run.learners()
            && nodes.stream().allMatch(node -> node.operationsPerSecond() > 0);
    Comparator<Host> strongestFirst =
        Comparator.comparingDouble(Host::memoryBytes).thenComparingDouble(Host::speed).reversed();
    List<Host> whole =
        nodes.stream()
            .map(
                n -> new Host((double) n.heapBytes(), comparesSpeeds ? n.operationsPerSecond() : 1))
            .sorted(strongestFirst)
            .toList();
    List<Host> slots = new ArrayList<>();
    for (int i = 0; i < Math.min(whole.size(), run.learners()); i++) {
      int learners = (run.learners() - i + whole.size() - 1) / whole.size();
      Host node = whole.get(i);
      slots.addAll(
          Collections.nCopies(learners, new Host(node.memoryBytes() / learners, node.speed())));
    }
    slots.sort(strongestFirst);
    int replicas = run.learners() / run.stages();
    return IntStream.range(0, run.stages())
        .mapToObj(group -> weakest(slots.subList(group * replicas, (group + 1) * replicas)))
        .toList();
  }

  private static Host weakest(List<Host> group) {
    return new Host(
        group.stream().mapToDouble(Host::memoryBytes).min().orElseThrow(),
        group.stream().mapToDouble(Host::speed).min().orElseThrow());
  }

  private static String counts(int[] cut) {
    return IntStream.range(1, cut.length)
        .mapToObj(stage -> Integer.toString(cut[stage] - cut[stage - 1]))
        .collect(Collectors.joining(","));
  }
}
