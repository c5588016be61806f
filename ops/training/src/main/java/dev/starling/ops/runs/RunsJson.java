package dev.starling.ops.runs;

import dev.starling.summary.SummaryJson;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Formats stored runs as JSON: their metadata and keys of their summaries. */
public final class RunsJson {
  private static final Set<String> LISTED = Set.of("run", "accuracy", "rmse", "r2", "loss");

  private RunsJson() {}

  /** Returns an array with each run's metadata and headline metrics. */
  public static String list(List<StoredRun> runs) {
    return array(runs, false);
  }

  /** Returns an array with each run's metadata and full summary. */
  public static String whole(List<StoredRun> runs) {
    return array(runs, true);
  }

  private static String array(List<StoredRun> runs, boolean whole) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    for (StoredRun run : runs) {
      ObjectNode node = array.addObject();
      node.put("name", run.name());
      node.put("directory", run.directory().toString());
      node.put("begun", run.begun().toString());
      node.put("bytes", run.bytes());
      run.summary().ifPresent(summary -> addAll(node, SummaryJson.tree(summary), whole));
      run.amongSites().ifPresent(sites -> node.set("amongSites", sites.json()));
    }
    return array.toPrettyString().replace(System.lineSeparator(), "\n") + "\n";
  }

  private static void addAll(ObjectNode node, JsonNode summary, boolean whole) {
    for (Map.Entry<String, JsonNode> entry : summary.properties()) {
      if (whole || LISTED.contains(entry.getKey())) {
        node.set(entry.getKey(), entry.getValue());
      }
    }
  }
}
