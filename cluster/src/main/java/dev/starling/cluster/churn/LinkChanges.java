package dev.starling.cluster.churn;

import dev.starling.measure.NodeLink;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes how the silences on one node's links have changed. Stateless. */
public final class LinkChanges {
  private LinkChanges() {}

  /**
   * Returns one line for the links that have fallen silent, and one per transport for those that
   * work again. A silence that began and ended between the two lists yields only the latter.
   *
   * @param before the node's links at an earlier time
   */
  public static List<String> between(List<NodeLink> before, List<NodeLink> now) {
    Map<String, NodeLink> earlier =
        before.stream().collect(Collectors.toMap(NodeLink::to, link -> link, (a, b) -> b));
    List<NodeLink> silent = new ArrayList<>();
    Map<String, List<NodeLink>> healed = new TreeMap<>();
    for (NodeLink link : now) {
      NodeLink old = earlier.get(link.to());
      boolean wasSilent = old != null && old.hasState(NodeLink.SILENT);
      boolean hasNewSilence = link.silences() > (old == null ? 0 : old.silences());
      if (link.hasState(NodeLink.SILENT) && !wasSilent) {
        silent.add(link);
      } else if (link.hasState(NodeLink.OK) && (wasSilent || hasNewSilence)) {
        healed.computeIfAbsent(link.transportText(), any -> new ArrayList<>()).add(link);
      }
    }
    List<String> lines = new ArrayList<>();
    if (!silent.isEmpty()) {
      lines.add(
          "%s silent: no model arrives, although the control port answers"
              .formatted(subject(silent, "is", "are")));
    }
    healed.forEach((transport, links) ->
        lines.add(
            "%s again, over %s, after %s s of silence in total"
                .formatted(subject(links, "works", "work"), transport, longest(links))));
    return lines;
  }

  private static String subject(List<NodeLink> links, String singular, String plural) {
    return "the %s from %s to %s %s"
        .formatted(
            links.size() == 1 ? "link" : "links",
            links.get(0).from(),
            links.stream().map(NodeLink::to).collect(Collectors.joining(", ")),
            links.size() == 1 ? singular : plural);
  }

  private static String longest(List<NodeLink> links) {
    return NumberFormats.fixed(
        links.stream().mapToDouble(NodeLink::silentSeconds).max().orElseThrow(), 1);
  }
}
