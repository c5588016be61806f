package dev.starling.data.schema;

import dev.starling.check.Check;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.schema.SchemaEntries.ColumnEntry;
import dev.starling.data.schema.SchemaEntries.ScaleEntry;
import dev.starling.data.schema.SchemaEntries.TargetEntry;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.commons.io.function.Uncheck;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes schema files. The format is that of {@code features} and {@code target} in
 * {@code model.json}, so a model's description is a schema too. In addition, {@code range} may
 * replace a number's scale and imputed value, and a categorical column needs no scales. Stateless.
 */
public final class SchemaJson {
  /** The version of schema files, which older sites must be able to read. */
  private static final int FORMAT = 2;

  /** The newest version of {@code model.json} whose entries this class knows. */
  private static final int MODEL_FORMAT = 3;

  private static final int MAX_CHARS = 1 << 24;
  private static final String RANGE = "range";

  static final JsonMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .annotationIntrospector(new RequiredPrimitives())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  /** Writes one line, with a space after each colon and comma. */
  private static final ObjectWriter ONE_LINE =
      MAPPER
          .writer()
          .with(
              new DefaultPrettyPrinter(
                      Separators.createDefaultInstance()
                          .withObjectNameValueSpacing(Separators.Spacing.AFTER)
                          .withObjectEntrySpacing(Separators.Spacing.AFTER)
                          .withArrayElementSpacing(Separators.Spacing.AFTER)
                          .withArrayEmptySeparator(""))
                  .withObjectIndenter(null)
                  .withArrayIndenter(null));

  private SchemaJson() {}

  /** Returns JSON with one line per column, leaving out what {@link #read} would supply. */
  public static String write(AgreedSchema schema) {
    String features =
        schema.data().columns().stream()
            .map(column -> line(entry(column, schema.ranges().get(column.name()))))
            .collect(Collectors.joining(",\n    "));
    Target target = schema.data().target();
    return "{\n  \"format\": %d,\n  \"features\": [\n    %s\n  ],\n  \"target\": %s%s\n}\n"
        .formatted(
            FORMAT,
            features,
            line(entry(target, schema.ranges().get(target.name()))),
            schema.data().units().isEmpty()
                ? ""
                : ",\n  \"units\": " + line(MAPPER.valueToTree(schema.data().units())));
  }

  private static ObjectNode entry(FeatureColumn column, Range range) {
    ObjectNode entry = MAPPER.valueToTree(ColumnEntry.of(column));
    entry.remove("ignoresCase"); // A schema file matches exactly; sites of 0.7 refuse the key.
    if (column.isCategorical() || range != null) {
      if (column.scales().equals(defaultScales(column.features(), range))) {
        entry.remove("scales");
      }
      if (range != null && column.imputedValue() == range.scale().mean()) {
        entry.remove("filling");
      }
    }
    return withRange(entry, range);
  }

  private static ObjectNode entry(Target target, Range range) {
    ObjectNode entry = MAPPER.valueToTree(TargetEntry.of(target));
    if (range != null && range.scale().equals(target.scale())) {
      entry.remove(List.of("mean", "deviation"));
    }
    return withRange(entry, range);
  }

  private static ObjectNode withRange(ObjectNode entry, Range range) {
    if (range != null) {
      ArrayNode ends = entry.putArray(RANGE);
      for (double end : new double[] {range.low(), range.high()}) {
        if (end == Math.rint(end) && Math.abs(end) < 1e15) {
          ends.add((long) end);
        } else {
          ends.add(end);
        }
      }
    }
    return entry;
  }

  /** Returns the scale of the range, if any, for the first feature, and none for the others. */
  static List<Scale> defaultScales(int features, Range range) {
    List<Scale> scales = new ArrayList<>();
    for (int i = 0; i < features; i++) {
      scales.add(i == 0 && range != null ? range.scale() : Scale.NONE);
    }
    return scales;
  }

  private static String line(ObjectNode entry) {
    return Uncheck.get(() -> ONE_LINE.writeValueAsString(entry));
  }

  /**
   * Reads a schema file or a {@code model.json}.
   *
   * @throws DataException naming the file and the entry that is wrong
   */
  public static AgreedSchema read(Path path) {
    TextFile file = TextFile.of(path);
    StringBuilder text = new StringBuilder();
    char[] chunk = new char[1 << 13];
    try (Reader reader = file.open()) {
      for (int count = reader.read(chunk); count > 0; count = reader.read(chunk)) {
        if (text.append(chunk, 0, count).length() > MAX_CHARS) {
          throw new DataException(
              "%s has over %,d characters, too many for a schema".formatted(path, MAX_CHARS));
        }
      }
    } catch (IOException error) {
      throw file.unreadable(error);
    }
    return read(path.toString(), text.toString());
  }

  /**
   * Parses the text of a schema file.
   *
   * @throws DataException naming the entry that is wrong
   */
  public static AgreedSchema read(String json) {
    return read("the schema", json);
  }

  private static AgreedSchema read(String name, String json) {
    try {
      return schema(MAPPER.readTree(json));
    } catch (JacksonException error) {
      int line = error.getLocation() == null ? 0 : error.getLocation().getLineNr();
      throw new DataException(
          "%s is not valid JSON%s: %s"
              .formatted(name, line > 0 ? " at line " + line : "", error.getOriginalMessage()),
          error);
    } catch (IllegalArgumentException error) {
      throw new DataException(name + ": " + error.getMessage(), error);
    }
  }

  private static AgreedSchema schema(JsonNode tree) {
    double format = tree.path("format").asDouble(FORMAT);
    int newest = tree.has("model") ? MODEL_FORMAT : FORMAT;
    if (format < 1 || format > newest) {
      throw new IllegalArgumentException(
          "format %s; this version reads formats 1 to %d"
              .formatted(tree.get("format").asString(), newest));
    }
    Check.argument(
        tree.path("features").isArray() && tree.path("target").isObject(),
        "a list 'features' and an object 'target' are needed, as 'starling schema' writes them");
    Map<String, Range> ranges = new HashMap<>();
    Set<String> names = new HashSet<>();
    List<FeatureColumn> columns = new ArrayList<>();
    for (JsonNode node : tree.get("features")) {
      columns.add(Entry.parse(node, names, ranges, Entry::column));
    }
    Target target = Entry.parse(tree.get("target"), names, ranges, Entry::target);
    Map<String, String> units = new HashMap<>();
    tree.path("units")
        .properties()
        .forEach(unit -> units.put(unit.getKey(), unit.getValue().asString("")));
    return new AgreedSchema(new DataSchema(columns, target, units), ranges);
  }

  /** One entry of a schema file, completed to the form that {@code model.json} has. */
  private static final class Entry {
    private final ObjectNode node;
    private final String name;
    private final Range range;

    private Entry(ObjectNode node, String name) {
      this.node = node.put("name", name);
      this.name = name;
      range = node.has(RANGE) ? range(node.remove(RANGE)) : null;
    }

    /** Reads an entry, adds its name and its range, and names the column in any error. */
    static <T> T parse(
        JsonNode node, Set<String> names, Map<String, Range> ranges, Function<Entry, T> reading) {
      String name = NormalCell.of(node.path("name").asString(""));
      if (!(node instanceof ObjectNode object) || name.isEmpty()) {
        throw new DataException("each feature and the target need a 'name'");
      }
      try {
        if (!names.add(name)) {
          throw new DataException("the name occurs twice");
        }
        Entry entry = new Entry(object, name);
        ranges.compute(name, (same, absent) -> entry.range);
        return reading.apply(entry);
      } catch (IllegalArgumentException error) {
        throw new DataException("column '%s': %s".formatted(name, error.getMessage()), error);
      }
    }

    private static Range range(JsonNode ends) {
      if (ends.size() != 2 || !ends.path(0).isNumber() || !ends.path(1).isNumber()) {
        throw new DataException("'range' must be two numbers, such as [0, 100]");
      }
      return new Range(ends.get(0).asDouble(), ends.get(1).asDouble());
    }

    FeatureColumn column() {
      int words = distinct("words");
      ColumnEntry given = bind(ColumnEntry.class);
      if (words > 0 ? range != null : range == null && given.scales() == null) {
        throw new DataException("either 'range' (numeric) or 'words' (categorical) is needed");
      }
      int pooled = Boolean.TRUE.equals(given.pooled()) ? 1 : 0;
      int features =
          given.time() != null ? given.time().features().size() : Math.max(1, words) + pooled;
      List<ScaleEntry> scales =
          given.scales() != null
              ? SchemaEntries.whole("scales", given.scales())
              : defaultScales(features, range).stream().map(ScaleEntry::of).toList();
      double filling =
          given.filling() != null
              ? given.filling()
              : scales.isEmpty() ? 0 : scales.get(0).scale().undo(0);
      Check.argument(Double.isFinite(filling), "'filling' must be finite");
      return new ColumnEntry(
              name, given.words(), given.pooled(), null, given.time(), filling, scales)
          .column();
    }

    Target target() {
      int classes = distinct("classes");
      TargetEntry given = bind(TargetEntry.class);
      if ((classes > 0) == (range != null || given.mean() != null)) {
        throw new DataException(
            "either 'classes' (classification) or 'range' (regression) is needed");
      }
      return range != null && given.mean() == null
          ? Target.ofNumber(name, range.scale())
          : given.target();
    }

    /** Normalizes a list of categories as cells are, and returns their number. */
    private int distinct(String key) {
      if (!node.has(key)) {
        return 0;
      }
      JsonNode given = node.get(key);
      if (!given.isArray() || given.isEmpty()) {
        throw new DataException("'%s' must be a list that is not empty".formatted(key));
      }
      ArrayNode normalized = node.putArray(key);
      Set<String> seen = new HashSet<>();
      for (JsonNode each : given) {
        String text = NormalCell.of(each.asString(""));
        if (each.isContainer() || each.isNull() || !seen.add(text)) {
          throw new DataException(
              "'%s' must list different texts, but has %s".formatted(key, each));
        }
        normalized.add(text);
      }
      return seen.size();
    }

    private <T> T bind(Class<T> type) {
      try {
        return MAPPER.treeToValue(node, type);
      } catch (UnrecognizedPropertyException error) {
        throw new DataException("unknown key '%s'".formatted(error.getPropertyName()), error);
      } catch (JacksonException error) {
        String key =
            error instanceof DatabindException mapping && !mapping.getPath().isEmpty()
                ? mapping.getPath().get(0).getPropertyName()
                : "a key";
        throw new DataException("'%s' has a value of the wrong type".formatted(key), error);
      }
    }
  }
}
