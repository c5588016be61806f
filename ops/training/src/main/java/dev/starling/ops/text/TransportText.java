package dev.starling.ops.text;

import dev.starling.measure.NodeLink;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.TransportSummary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats the links between nodes: the transport of each, and their silences. Stateless. */
public final class TransportText {
  private static final int MAX_NAMED = 6;

  private TransportText() {}

  /** Appends the links by transport, and the longest silences; nothing if there are no links. */
  public static void add(TransportSummary transport, FactList facts) {
    // In a mixed cluster, the links over UDP are the ones that fell back.
    boolean isMixed = transport.tcpLinks() > 0 && transport.udpLinks() > 0;
    Map<String, Number> links = new LinkedHashMap<>();
    links.put("over TCP", transport.tcpLinks());
    links.put(
        isMixed ? "over UDP (" + names(overUdp(transport)) + ")" : "over UDP",
        transport.udpLinks());
    links.put("over shared memory", transport.sharedMemoryLinks());
    String uses = FactList.listed(links);
    if (!uses.isEmpty()) {
      facts.put("links", uses);
    }
    List<NodeLink> silent = transport.links().stream().filter(NodeLink::hasBeenSilent).toList();
    silent.stream().limit(MAX_NAMED).forEach(link -> facts.put("silent", silence(link)));
    if (silent.size() > MAX_NAMED) {
      facts.add("and further links, for a shorter time");
    }
  }

  private static List<NodeLink> overUdp(TransportSummary transport) {
    return transport.links().stream()
        .filter(link -> link.transport().equals(NodeLink.UDP) && !link.hasState(NodeLink.CLOSED))
        .toList();
  }

  /** Names the first few links. */
  public static String names(List<NodeLink> links) {
    return links.stream()
        .limit(MAX_NAMED)
        .map(link -> link.from() + " to " + link.to())
        .collect(Collectors.joining(", ", "", links.size() > MAX_NAMED ? ", …" : ""));
  }

  private static String silence(NodeLink link) {
    String outcome =
        switch (link.state()) {
          case NodeLink.SILENT -> "has not recovered";
          case NodeLink.CLOSED -> "one of the nodes has left since";
          default -> "works again over " + link.transportText();
        };
    return "link from %s to %s: %s s%s; %s"
        .formatted(
            link.from(),
            link.to(),
            NumberFormats.fixed(link.silentSeconds(), 1),
            link.silences() == 1 ? "" : " in " + NumberFormats.count(link.silences()) + " periods",
            outcome);
  }
}
