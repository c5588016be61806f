package dev.starling.cluster.coordinator;

import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.placement.SlowNodes;
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunDescription;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The slow nodes that get no learners in a run, chosen once by {@link SlowNodes}. Used by one
 * thread.
 */
final class SparedNodes {
  private final Map<RunNode, SlowNodes.Node> measured = new HashMap<>();
  private List<String> addresses = List.of();

  void hear(RunNode node, NodeState.Prepared prepared) {
    measured.put(
        node,
        new SlowNodes.Node(
            NodeAddress.text(node.address()),
            prepared.route().use().lanes(),
            prepared.strength().operationsPerSecond()));
  }

  void resume(RunBackup record) {
    addresses = record.spared();
  }

  List<String> addresses() {
    return addresses;
  }

  /**
   * Chooses the nodes to exclude; all of {@code all} must have reported their speed.
   *
   * @return one message per excluded node
   */
  List<String> choose(Collection<RunNode> all, RunDescription run) {
    List<SlowNodes.Node> nodes = all.stream().map(measured::get).toList();
    List<SlowNodes.Node> slow = SlowNodes.among(nodes, run.learners(), NodeCapacity.isSpread(run));
    addresses = slow.stream().map(SlowNodes.Node::address).toList();
    double fastest =
        nodes.stream().mapToDouble(SlowNodes.Node::operationsPerSecond).max().orElse(0);
    return all.stream()
        .filter(node -> slow.contains(measured.get(node)))
        .map(node -> line(node, fastest))
        .toList();
  }

  private String line(RunNode node, double fastest) {
    return String.format(
        Locale.ROOT,
        "node %s gets no learners: it has 1/%.0f of the fastest node's speed, and would hold"
            + " up the run (clock.spare-slow-nodes)",
        node.name(),
        fastest / measured.get(node).operationsPerSecond());
  }
}
