package dev.starling.cluster.coordinator;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides when enough new reports have arrived to aggregate them, since nodes report at different
 * times. Used by one thread.
 */
final class ReportRound {
  private final Set<RunNode> reported = new HashSet<>();

  /**
   * Records a node's report.
   *
   * @param nodes the nodes of the run
   * @param isFirst whether this is the first round, which waits for every node
   * @return whether the round is complete: every node has reported, or one has reported twice
   */
  boolean hear(RunNode node, Collection<RunNode> nodes, boolean isFirst) {
    boolean isSecond = !reported.add(node) && !isFirst;
    boolean isComplete =
        nodes.stream()
            .filter(each -> each.state() == RunNode.State.RUNNING)
            .allMatch(reported::contains);
    if (isSecond || isComplete) {
      reported.clear();
      return true;
    }
    return false;
  }
}
