package dev.starling.cluster.coordinator;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides when the coordinator has enough new reports to tell how the whole run stands, since nodes
 * report at different times. Used by one thread.
 */
final class ReportRound {
  private final Set<RunNode> reported = new HashSet<>();

  /**
   * A node has reported.
   *
   * @param nodes all that take part
   * @param isFirst whether there was no whole yet: then nobody is left out
   * @return whether every node has reported since the last whole, or one has twice while another is
   *     silent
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
