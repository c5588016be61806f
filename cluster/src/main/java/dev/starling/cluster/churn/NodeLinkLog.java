package dev.starling.cluster.churn;

import dev.starling.measure.NodeLink;
import dev.starling.summary.TransportSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Logs the links that nodes report. A link of a departed node stays if it has been silent; a node
 * that rejoins under the same name gets new entries. Used by one thread.
 */
public final class NodeLinkLog {
  /** The latest report of each current member, by name. */
  private final Map<String, List<NodeLink>> reported;

  private List<NodeLink> ofDeparted = List.of();

  /** Continues the log of the previous coordinator. */
  NodeLinkLog(MembershipEvents before) {
    reported =
        new HashMap<>(
            before.transport().links().stream().collect(Collectors.groupingBy(NodeLink::from)));
  }

  /** Replaces a node's links, and returns the {@link LinkChanges}. */
  public List<String> hear(String node, List<NodeLink> links) {
    List<NodeLink> before = reported.getOrDefault(node, List.of());
    reported.put(node, links);
    return LinkChanges.between(before, links);
  }

  void onDeparture(String node) {
    List<NodeLink> kept = new ArrayList<>(ofDeparted);
    reported.getOrDefault(node, List.of()).stream()
        .filter(NodeLink::hasBeenSilent)
        .forEach(link -> kept.add(link.withState(NodeLink.CLOSED)));
    ofDeparted = TransportSummary.of(kept).links();
    reported.remove(node);
  }

  TransportSummary summary() {
    List<NodeLink> all = new ArrayList<>(ofDeparted);
    reported.values().forEach(all::addAll);
    return TransportSummary.of(all);
  }
}
