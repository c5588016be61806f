package dev.starling.run;

import dev.starling.check.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Location of a run's training data: shared by all nodes, or local to each node, as in cross-silo
 * federated learning. With local data, the learners are divided evenly among the nodes that have
 * data, in the order of the nodes' names, and each learner is then pinned to its node.
 *
 * @param isLocal whether each node has its own data
 * @param shares the learners of each node, by ascending learner id; empty for shared data, and
 *     until the nodes are known
 */
public record DataPlacement(boolean isLocal, List<Share> shares) {
  /** Every node can read all data. */
  public static final DataPlacement SHARED = new DataPlacement(false, List.of());

  /** Local data, before the nodes are known. */
  public static final DataPlacement LOCAL = new DataPlacement(true, List.of());

  public DataPlacement {
    shares = List.copyOf(shares);
    if (!isLocal && !shares.isEmpty()) {
      throw new IllegalArgumentException("shared data belong to no node");
    }
  }

  /**
   * The learners and data of one node.
   *
   * @param node the node's name
   * @param first lowest of the node's consecutive learner ids
   * @param learners number of learners, at least 1
   * @param samples number of training samples on the node
   */
  public record Share(String node, int first, int learners, int samples) {
    public boolean holds(int learner) {
      return learner >= first && learner < first + learners;
    }
  }

  /** Returns whether the learners still have to be assigned to nodes. */
  public boolean isUndivided() {
    return isLocal && shares.isEmpty();
  }

  /**
   * Divides the learners among the nodes.
   *
   * @param samples number of samples by node name
   * @throws IllegalArgumentException with a one-line message if there are more nodes than learners,
   *     or a node has fewer samples than learners
   */
  public static DataPlacement divide(int learners, SortedMap<String, Integer> samples) {
    int nodes = samples.size();
    Check.argument(
        learners >= nodes,
        "%s nodes have data of their own, and run.learners is %s: it must be at least %s, one for each node",
        nodes,
        learners,
        nodes);
    List<Share> shares = new ArrayList<>();
    int first = 0;
    for (String node : samples.keySet()) {
      int count = learners / nodes + (shares.size() < learners % nodes ? 1 : 0);
      requireEnough(node, samples.get(node), count);
      shares.add(new Share(node, first, count, samples.get(node)));
      first += count;
    }
    return new DataPlacement(true, shares);
  }

  private static void requireEnough(String node, int samples, int learners) {
    if (samples < learners) {
      throw new IllegalArgumentException(
          ("node %s would host %s learners, and its data have %s%s: each learner needs at"
                  + " least one, so run.learners must be lower")
              .formatted(node, learners, samples, samples == 1 ? " sample" : " samples"));
    }
  }

  /** Returns a node's share; empty if the node has no learners. */
  public Optional<Share> of(String node) {
    return shares.stream().filter(share -> share.node().equals(node)).findFirst();
  }

  /** Returns the node that holds a learner's data; empty if any node can host the learner. */
  public Optional<String> owner(int learner) {
    return shares.stream().filter(share -> share.holds(learner)).map(Share::node).findFirst();
  }

  /** Returns m̄ of the pooled objective, the mean samples per learner. Requires assigned shares. */
  public double meanSamples() {
    return (double) samples() / shares.stream().mapToInt(Share::learners).sum();
  }

  /** Returns the training samples of all nodes; 0 until the shares are assigned. */
  long samples() {
    return shares.stream().mapToLong(Share::samples).sum();
  }
}
