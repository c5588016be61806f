package dev.starling.summary;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;

/**
 * Gives the JSON of a run with one learner the keys of a run with several, because the default
 * number of learners depends on the machine. Counts are 0, and undefined values are null. The
 * {@link RunSummary} itself lacks these sections, so that texts and plots omit them.
 */
final class SingleLearnerKeys {
  /** Keys whose presence reports an event or an option. */
  private static final Set<String> CONDITIONAL =
      Set.of("configuredRate", "clamp", "packing", "tooShort");

  private static final List<String> GOSSIP_COUNTS =
      List.of("sent", "mixed", "partial", "lost", "busy", "bytes");

  private SingleLearnerKeys() {}

  /** Adds the keys to the JSON of a summary, and keeps the order of the sections. */
  static void addTo(ObjectNode summary) {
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

  /** Returns a parsed summary without the sections that {@link #addTo} has added. */
  static RunSummary removeFrom(RunSummary summary) {
    // A single learner has a real anchor if the user names the algorithm; null parses as 0.
    boolean hasAnchor = summary.anchor() != null && summary.anchor().lagUpdates() > 0;
    return summary.toBuilder()
        .gossip(null)
        .staleness(null)
        .anchor(hasAnchor ? summary.anchor() : null)
        .build();
  }

  private static ObjectNode nulls(Class<?> section) {
    ObjectNode keys = JsonNodeFactory.instance.objectNode();
    for (RecordComponent key : section.getRecordComponents()) {
      keys.set(key.getName(), key.getType().isRecord() ? nulls(key.getType()) : keys.nullNode());
    }
    return keys.remove(CONDITIONAL);
  }
}
