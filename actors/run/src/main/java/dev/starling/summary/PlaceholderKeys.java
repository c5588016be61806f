package dev.starling.summary;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the keys of a summary's JSON independent of the machine, whose cores decide the default
 * number of learners, and whose speed decides what a short run can measure. Counts are 0, and
 * undefined values are null. The {@link RunSummary} itself lacks the placeholders, so that texts
 * and plots omit them.
 *
 * <p>In a run with one learner, {@code links.csv} and {@code staleness.csv} likewise have only a
 * header. Such a run draws no plots of gossip, staleness or consensus.
 */
final class PlaceholderKeys {
  /** Keys whose presence reports an event or an option. */
  private static final Set<String> CONDITIONAL =
      Set.of("configuredRate", "clamp", "packing", "tooShort");

  private static final List<String> GOSSIP_COUNTS =
      List.of("sent", "mixed", "partial", "lost", "busy", "bytes");

  /** Keys of the staleness that depend on the run's options. */
  private static final Set<String> PREDICTED = Set.of("law", "lawIsBound", "target");

  private PlaceholderKeys() {}

  /** Adds the keys whose measurement depends on timing to the sections that the JSON has. */
  static void addUnmeasured(ObjectNode summary) {
    ObjectNode staleness = nulls(MeasuredStaleness.class).remove(PREDICTED);
    ((ObjectNode) staleness.get("age")).remove(PREDICTED);
    complete(summary.get("staleness"), staleness);
    complete(
        summary.get("updates"), summary.objectNode().set("slowest", nulls(LaggingLearner.class)));
    complete(summary.get("memory"), nulls(MemorySummary.class));
  }

  /** Removes the objects that {@link #addUnmeasured} has added, which would parse as zeros. */
  static void removeUnmeasured(JsonNode summary) {
    for (String section : List.of("staleness", "updates")) {
      summary.path(section).properties().removeIf(key -> hasOnlyNulls(key.getValue()));
    }
  }

  /** Gives a run with one learner the keys of a run with several, in the order of the sections. */
  static void addGossip(ObjectNode summary) {
    ObjectNode gossip = nulls(GossipSummary.class).put("rate", 0.0);
    GOSSIP_COUNTS.forEach(key -> gossip.put(key, 0));
    gossip.putObject("dropped");
    summary.putIfAbsent("gossip", gossip);
    summary.putIfAbsent("staleness", nulls(MeasuredStaleness.class).put("neverHeard", 0));
    summary.putIfAbsent("anchor", nulls(AnchorSummary.class));
    if (summary.at("/updates/slowest") instanceof ObjectNode slowest) {
      slowest.putIfAbsent("staleness", summary.nullNode());
    }

    for (RecordComponent section : RunSummary.class.getRecordComponents()) {
      if (summary.has(section.getName())) {
        summary.set(section.getName(), summary.remove(section.getName()));
      }
    }
  }

  /** Returns a parsed summary without the sections that {@link #addGossip} has added. */
  static RunSummary removeGossip(RunSummary summary) {
    // A single learner has a real anchor if the user names the algorithm; null parses as 0.
    boolean hasAnchor = summary.anchor() != null && summary.anchor().lagUpdates() > 0;
    return summary.toBuilder()
        .gossip(null)
        .staleness(null)
        .anchor(hasAnchor ? summary.anchor() : null)
        .build();
  }

  private static void complete(JsonNode section, JsonNode placeholders) {
    if (section instanceof ObjectNode keys) {
      for (Map.Entry<String, JsonNode> key : placeholders.properties()) {
        JsonNode present = keys.putIfAbsent(key.getKey(), key.getValue());
        complete(present, key.getValue());
      }
    }
  }

  private static boolean hasOnlyNulls(JsonNode node) {
    return node.isObject() && node.properties().stream().allMatch(key -> key.getValue().isNull());
  }

  private static ObjectNode nulls(Class<?> section) {
    ObjectNode keys = JsonNodeFactory.instance.objectNode();
    for (RecordComponent key : section.getRecordComponents()) {
      keys.set(key.getName(), key.getType().isRecord() ? nulls(key.getType()) : keys.nullNode());
    }
    return keys.remove(CONDITIONAL);
  }
}
