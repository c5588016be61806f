package dev.starling.ops.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Flattens a summary into its {@code summary.json} keys, with values rounded for display.
 * Stateless.
 */
public final class KeyedFigures {
  private KeyedFigures() {}

  /**
   * Returns the values by dotted key, such as {@code accuracy.min}, in file order; omits arrays and
   * nulls.
   */
  public static Map<String, String> of(RunSummary summary) {
    Map<String, String> figures = new LinkedHashMap<>();
    add("", SummaryJson.tree(summary), figures);
    return figures;
  }

  private static void add(String key, JsonNode value, Map<String, String> figures) {
    if (value.isObject()) {
      String path = key.isEmpty() ? "" : key + ".";
      value.properties().forEach(each -> add(path + each.getKey(), each.getValue(), figures));
    } else if (!value.isArray() && !value.isNull()) {
      figures.put(key, text(value));
    }
  }

  private static String text(JsonNode value) {
    if (value.isIntegralNumber()) {
      return NumberFormats.count(value.longValue());
    }
    return value.isNumber() ? NumberFormats.precise(value.doubleValue()) : value.asText();
  }
}
