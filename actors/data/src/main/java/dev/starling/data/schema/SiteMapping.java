package dev.starling.data.schema;

import dev.starling.data.ColumnMapping;
import dev.starling.data.DataException;
import dev.starling.data.NearestName;
import dev.starling.data.text.NormalCell;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A site's translation of its own column names, spellings and units into the agreed ones.
 *
 * @param columns by agreed name
 */
public record SiteMapping(Map<String, ColumnMapping> columns) {
  public static final SiteMapping NONE = new SiteMapping(Map.of());

  private static final List<String> KEYS =
      List.of("from", "missing", "lowercase", "values", "multiply", "divide", "add");

  public SiteMapping {
    columns = Collections.unmodifiableMap(new TreeMap<>(columns));
  }

  /**
   * Parses the section {@code mapping} of {@code site.conf}.
   *
   * @param section nested maps, lists, strings, numbers and booleans
   * @throws DataException naming the key that is wrong
   */
  public static SiteMapping of(Map<String, ?> section) {
    Map<String, ColumnMapping> columns = new HashMap<>();
    Set<String> sources = new HashSet<>();
    for (Map.Entry<String, ?> entry : new TreeMap<>(section).entrySet()) {
      ColumnMapping column = column(entry.getKey(), entry.getValue());
      if (!sources.add(column.from())) {
        throw invalid(entry.getKey(), "maps '%s' a second time".formatted(column.from()));
      }
      columns.put(NormalCell.of(entry.getKey()), column);
    }
    return new SiteMapping(columns);
  }

  private static ColumnMapping column(String name, Object entry) {
    if (!(entry instanceof Map<?, ?> keys)) {
      throw invalid(name, "must be a section, such as { from = \"own name\" }");
    }
    for (Object key : keys.keySet()) {
      if (!KEYS.contains(key.toString())) {
        throw invalid(
            name,
            "has the unknown key '%s'%s; known: %s (put a column name with a dot in quotes)"
                .formatted(
                    key, NearestName.question(key.toString(), KEYS), String.join(", ", KEYS)));
      }
    }
    return new ColumnMapping(
        text(name + ".from", keys.containsKey("from") ? keys.get("from") : name),
        missing(name + ".missing", keys.get("missing")),
        isTrue(name + ".lowercase", keys.get("lowercase")),
        values(name + ".values", keys.get("values")),
        factor(name + ".multiply", keys.get("multiply")),
        factor(name + ".divide", keys.get("divide")),
        keys.containsKey("add") ? number(name + ".add", keys.get("add")) : 0);
  }

  private static String text(String key, Object value) {
    if (value == null || value instanceof Map || value instanceof List) {
      throw invalid(key, "must be a text or a number (put a key with a dot in quotes)");
    }
    return NormalCell.of(value.toString());
  }

  private static List<String> missing(String key, Object value) {
    if (value == null) {
      return List.of();
    }
    return value instanceof List<?> cells
        ? cells.stream().map(cell -> text(key, cell)).toList()
        : List.of(text(key, value));
  }

  private static boolean isTrue(String key, Object value) {
    if (value != null && !(value instanceof Boolean)) {
      throw invalid(key, "must be true or false");
    }
    return Boolean.TRUE.equals(value);
  }

  private static Map<String, String> values(String key, Object value) {
    if (value == null) {
      return Map.of();
    }
    if (!(value instanceof Map<?, ?> pairs)) {
      throw invalid(key, "must be a section, such as { M = male }");
    }
    Map<String, String> values = new HashMap<>();
    pairs.forEach((own, agreed) -> values.put(text(key, own), text(key + "." + own, agreed)));
    return Collections.unmodifiableMap(values);
  }

  private static double factor(String key, Object value) {
    double factor = value == null ? 1 : number(key, value);
    if (factor == 0) {
      throw invalid(key, "must not be 0");
    }
    return factor;
  }

  private static double number(String key, Object value) {
    if (!(value instanceof Number number) || !Double.isFinite(number.doubleValue())) {
      throw invalid(key, "must be a number");
    }
    return number.doubleValue();
  }

  private static DataException invalid(String key, String reason) {
    return new DataException("site.conf: mapping.%s %s".formatted(key, reason))
        .sharing("the mapping in site.conf is invalid");
  }
}
