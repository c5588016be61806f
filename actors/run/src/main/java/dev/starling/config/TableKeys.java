package dev.starling.config;

import dev.starling.data.source.DataSources;
import dev.starling.keys.Keys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the keys of {@code data} say of a table, which travels with its name: {@code
 * my.csv?target=price}. So all who read the table read it alike.
 */
final class TableKeys {
  private static final String SECTION = "data.";
  private static final String SOURCE = SECTION + "source";

  /** Each is an option of a source under the same name. */
  private static final List<String> KEYS =
      List.of("target", "without", "task", "header", "encoding", "missing", "validation", "test");

  /** Values that are the default, and so need no word. */
  private static final List<String> SILENT = List.of("auto", "fill");

  private static final String READING = "reading";
  private static final int FIRST_READING = 1;

  private TableKeys() {}

  /** The source of the data with all that is said of it. */
  static String source(Settings settings) {
    String source = settings.text(SOURCE);
    Map<String, String> options = new LinkedHashMap<>();
    for (String key : KEYS) {
      String value = settings.text(SECTION + key);
      options.put(key, SILENT.contains(value) ? "" : value);
    }
    if (settings.get(Keys.READING) == FIRST_READING && DataSources.isTable(source)) {
      options.put(READING, Integer.toString(FIRST_READING));
    }
    return settings.checked(SOURCE, () -> DataSources.with(source, options));
  }
}
