package dev.starling.cluster.coordinator;

import dev.starling.run.DataPlacement;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Pins learners to the nodes that hold their data. The assignment follows from each node's sample
 * count, which is queried before any learner starts. With shared data no learner is pinned. Used by
 * one thread.
 */
final class DataAffinity {
  private final int learners;
  private final Map<RunNode, Integer> samples = new HashMap<>();
  private DataPlacement placement;

  DataAffinity(int learners, DataPlacement placement) {
    this.learners = learners;
    this.placement = placement;
  }

  boolean isLocal() {
    return placement.isLocal();
  }

  /**
   * Records a node's local sample count.
   *
   * @param all the nodes of the run
   * @return the assignment of learners to nodes, once all nodes have answered
   * @throws IllegalArgumentException with a one-line message if the learners cannot be divided
   *     among the nodes
   */
  Optional<DataPlacement> hear(RunNode node, int localSamples, Collection<RunNode> all) {
    samples.put(node, localSamples);
    if (!placement.isUndivided() || !samples.keySet().containsAll(all)) {
      return Optional.empty();
    }
    TreeMap<String, Integer> byName = new TreeMap<>();
    for (RunNode each : all) {
      if (byName.put(each.name(), samples.get(each)) != null) {
        throw new IllegalArgumentException(
            "two nodes are called " + each.name() + ": start one of them with another --name");
      }
    }
    placement = DataPlacement.divide(learners, byName);
    return Optional.of(placement);
  }

  /** Returns the learners pinned to {@code node}; empty before the assignment. */
  BitSet of(RunNode node) {
    BitSet its = new BitSet();
    placement
        .of(node.name())
        .ifPresent(share -> its.set(share.first(), share.first() + share.learners()));
    return its;
  }

  /** Returns the node to which a learner is pinned, if that node is present and prepared. */
  Optional<RunNode> home(int learner, Collection<RunNode> all) {
    return placement
        .owner(learner)
        .flatMap(name ->
            all.stream()
                .filter(node -> node.isAtLeast(RunNode.State.PREPARED))
                .filter(node -> !node.isLeaving())
                .filter(node -> node.name().equals(name))
                .findFirst());
  }

  /** Returns whether a learner cannot run now, because the node with its data is absent. */
  boolean isAbsent(int learner, Collection<RunNode> all) {
    return isLocal() && home(learner, all).isEmpty();
  }
}
