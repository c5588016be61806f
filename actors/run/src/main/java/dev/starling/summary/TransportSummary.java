package dev.starling.summary;

import dev.starling.measure.NodeLink;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The links between the nodes of a run. Each direction is a link; closed links are not counted.
 *
 * <p>A link is closed after a node has left. Of a link, {@code silentSeconds} is the total length
 * of its {@code silences}, and {@code silentUntilSeconds} the run time at which it was last silent.
 *
 * @param links at most {@value #MAX_LISTED}: first those that have been silent, the longest first,
 *     then those over UDP
 */
public record TransportSummary(
    int tcpLinks, int udpLinks, int sharedMemoryLinks, List<NodeLink> links) {
  public static final TransportSummary NONE = of(List.of());

  /** Holds all links of ten nodes, and keeps the coordinator's backups small. */
  static final int MAX_LISTED = 100;

  public TransportSummary {
    links = List.copyOf(links);
  }

  public static TransportSummary of(Collection<NodeLink> all) {
    Comparator<NodeLink> order =
        Comparator.comparingDouble((NodeLink link) -> -link.silentSeconds())
            .thenComparing(link -> !link.transport().equals(NodeLink.UDP))
            .thenComparing(NodeLink::from)
            .thenComparing(NodeLink::to);
    return new TransportSummary(
        count(all, NodeLink.TCP),
        count(all, NodeLink.UDP),
        count(all, NodeLink.SHARED_MEMORY),
        all.stream().sorted(order).limit(MAX_LISTED).toList());
  }

  private static int count(Collection<NodeLink> all, String transport) {
    return (int)
        all.stream()
            .filter(link -> link.transport().equals(transport) && !link.hasState(NodeLink.CLOSED))
            .count();
  }
}
