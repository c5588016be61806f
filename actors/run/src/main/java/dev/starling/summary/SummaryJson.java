package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a {@link RunSummary} to and from the text of {@code summary.json}, and a {@link
 * ModelScore} to JSON. {@code ops.results.SummaryJsonWriter} writes the file.
 */
public final class SummaryJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .changeDefaultPropertyInclusion(_ ->
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_NULL, JsonInclude.Include.NON_NULL))
          // A summary written by a later version has keys that this one does not know.
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private static final ObjectWriter WRITER =
      MAPPER
          .writer()
          .with(new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n")));

  private SummaryJson() {}

  /** Returns indented JSON in the documented key order, with a final newline. */
  public static String write(RunSummary summary) {
    return WRITER.writeValueAsString(tree(summary)) + "\n";
  }

  public static JsonNode tree(RunSummary summary) {
    ObjectNode tree = MAPPER.valueToTree(summary);
    if (summary.run().learners() == 1) {
      PlaceholderKeys.addGossip(tree);
    }
    if ("cluster".equals(summary.run().host())) {
      PlaceholderKeys.addUnmeasured(tree);
    }
    return tree;
  }

  public static JsonNode tree(TransportSummary transport) {
    return MAPPER.valueToTree(transport);
  }

  /** Returns the JSON of a score with further sections, by key, on one line without a newline. */
  public static String write(ModelScore score, Map<String, Record> sections) {
    ObjectNode tree = MAPPER.valueToTree(score);
    sections.forEach((key, section) -> tree.set(key, MAPPER.valueToTree(section)));
    return MAPPER.writeValueAsString(tree);
  }

  /** Returns the JSON of a map, on one line without a newline. */
  public static String line(Map<String, ?> values) {
    return MAPPER.writeValueAsString(values);
  }

  /**
   * Parses a summary, ignoring unknown keys.
   *
   * @throws IllegalArgumentException if the text is not a summary; the message names the line
   */
  public static RunSummary read(String json) {
    try {
      // Only the text, and not its tree, gives an error a line.
      if (MAPPER.readValue(json, RunSummary.class) == null) {
        throw new IllegalArgumentException("not a run summary: the JSON text is null");
      }
      JsonNode tree = MAPPER.readTree(json);
      PlaceholderKeys.removeUnmeasured(tree);
      RunSummary summary = MAPPER.treeToValue(tree, RunSummary.class);
      return summary.run().learners() == 1 ? PlaceholderKeys.removeGossip(summary) : summary;
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "not a run summary: " + e.getOriginalMessage() + where(e), e);
    }
  }

  private static String where(JacksonException e) {
    return e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr();
  }
}
