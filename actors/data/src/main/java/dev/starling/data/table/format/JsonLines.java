package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * Reads JSON lines, one object per sample, as a table with a column per key. Nested values get
 * columns such as {@code size.height} and {@code pixels.0}. An absent key and null are missing
 * values. The last key of the first object is the last column, and so the default target.
 *
 * @param nanCell the cell that stands for the number NaN
 */
record JsonLines(List<String> names, String nanCell) implements RowSyntax {
  private static final Pattern START = Pattern.compile("\\s*\\{\\s*\"([^\"\\\\]|\\\\.)*+\"\\s*:");

  /** Python's json module writes NaN, although JSON has no such number. */
  static final JsonFactory JSON =
      JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(1_000).build())
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  private interface ObjectSink {
    /** Returns whether to go on. */
    boolean accept(long line, Map<String, String> cells);
  }

  static boolean isLikely(String head) {
    return START.matcher(head).lookingAt();
  }

  /**
   * Collects the keys of all objects.
   *
   * @param isTraining whether one object alone is a JSON document rather than one sample
   */
  static TableFormat format(
      TextFile file, boolean isTraining, boolean hasOwnMissingMark, List<String> warnings)
      throws IOException {
    Set<String> keys = new LinkedHashSet<>();
    int[] firstKeys = {0};
    long[] objects = {0};
    try (Reader text = file.open()) {
      new JsonLines(List.of(), "")
          .forEachObject(
              file.name(),
              text,
              (line, cells) -> {
                keys.addAll(cells.keySet());
                TableLimits.requireColumns(file.name(), line, keys.size());
                firstKeys[0] = firstKeys[0] == 0 ? keys.size() : firstKeys[0];
                objects[0]++;
                return true;
              });
    }
    if (keys.isEmpty() || (isTraining && objects[0] == 1)) {
      String cause =
          " is a JSON document without one object per sample: write JSON lines, as pandas'"
              + " to_json(orient='records', lines=True) does";
      throw new DataException(file.name() + cause).sharing("the file" + cause);
    }
    List<String> names = new ArrayList<>(keys);
    names.add(names.remove(firstKeys[0] - 1));
    return TableFormat.declared(
        new JsonLines(names, hasOwnMissingMark ? "" : "NaN"),
        names,
        Set.of(),
        hasOwnMissingMark,
        warnings);
  }

  @Override
  public void forEachRow(String name, Reader text, Predicate<Row> wanted) throws IOException {
    Row row = new Row(0);
    if (wanted.test(row.set(0, names))) {
      forEachObject(
          name,
          text,
          (line, cells) ->
              wanted.test(
                  row.set(line, names.stream().map(key -> cells.getOrDefault(key, "")).toList())));
    }
  }

  private void forEachObject(String name, Reader text, ObjectSink sink) throws IOException {
    long line = 0;
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
      while (parser.nextToken() != null) {
        line = parser.currentTokenLocation().getLineNr();
        if (parser.currentToken() != JsonToken.START_OBJECT) {
          throw RowErrors.of(name, line, "is not a JSON object; JSON lines have one per line", "");
        }
        Map<String, String> cells = new LinkedHashMap<>();
        flatten(name, line, parser, "", cells);
        if (!sink.accept(line, cells)) {
          return;
        }
        line = 0;
      }
    } catch (JacksonIOException error) {
      throw error.getCause();
    } catch (JacksonException error) {
      long at = line > 0 || error.getLocation() == null ? line : error.getLocation().getLineNr();
      throw RowErrors.of(name, at, "is not valid JSON", error.getOriginalMessage());
    }
  }

  /** Adds the scalars within the current object or array. Jackson limits the depth to 1,000. */
  private void flatten(
      String name, long line, JsonParser parser, String prefix, Map<String, String> cells) {
    for (int index = 0; !parser.nextValue().isStructEnd(); index++) {
      String field = parser.currentName();
      String key = prefix + (field == null ? Integer.toString(index) : field);
      if (parser.currentToken().isStructStart()) {
        flatten(name, line, parser, key + ".", cells);
        continue;
      }
      String cell = parser.currentToken() == JsonToken.VALUE_NULL ? "" : parser.getString();
      boolean isNan = parser.currentToken().isNumeric() && cell.equals("NaN");
      if (cells.put(key, isNan ? nanCell : cell) != null) {
        throw RowErrors.of(name, line, "has two values for one column; rename a key", key);
      }
      TableLimits.requireKeys(name, line, cells.size(), key.length());
    }
  }
}
