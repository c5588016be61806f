package dev.starling.cluster.node;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.NodeIdentity;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import java.util.Collection;
import java.util.List;

/**
 * Decides whether two sets of nodes are parts of one cluster, and which part yields. Pure.
 *
 * <p>A former member is taken back only if it has the same name and cluster name, and has not
 * joined another cluster. If its seeds are down, it joins through the node that finds it. No run is
 * ended for the sake of another in such a merge.
 */
final class MergeRules {
  /** The local part's response to another part. */
  enum Verdict {
    STAY,
    YIELD,
    /** The parts' sizes and addresses decide, in {@code SplitHealer}. */
    BY_SIZE
  }

  private MergeRules() {}

  /**
   * Returns whether the node at a former member's address still belongs to this cluster. It must
   * have the member's name, and its part must have grown from a node that this cluster knows. A
   * machine that was moved to another cluster fails that test, and so does a reused address.
   *
   * @param known the past and present members, and the local node's seeds
   */
  static boolean belongs(
      HostPort address,
      String formerName,
      NodeIdentity found,
      Collection<HostPort> known,
      SeedList dns) {
    List<HostPort> origins =
        found
            .oldest()
            .map(List::of)
            .orElseGet(() ->
                found.seeds().stream().filter(seed -> !dns.isSameNode(seed, address)).toList());
    return found.name().equals(formerName)
        && origins.stream()
            .anyMatch(origin -> known.stream().anyMatch(node -> dns.isSameNode(origin, node)));
  }

  /**
   * Compares two disjoint parts by what yielding would lose. A part without a run in progress
   * yields to one with a run, and a part with a run yields only to a part that continues the same
   * run. Otherwise the smaller part yields. The two parts never both yield.
   */
  static Verdict byWork(ClusterStatus here, ClusterStatus there) {
    if (isRunning(here) && !here.runId().equals(there.runId())) {
      return Verdict.STAY;
    }
    if (isRunning(here) == isRunning(there)) {
      return Verdict.BY_SIZE;
    }
    return isRunning(here) || mayContinueLastRun(there, here) ? Verdict.STAY : Verdict.YIELD;
  }

  /** A part that split off may still train a run that is over here. Joining would revive it. */
  private static boolean mayContinueLastRun(ClusterStatus there, ClusterStatus here) {
    List<String> names = there.nodes().stream().map(NodeStatus::name).toList();
    return isRunning(there)
        && here.departures().stream().anyMatch(departure -> names.contains(departure.node()));
  }

  private static boolean isRunning(ClusterStatus part) {
    return !part.runId().isEmpty();
  }
}
