package dev.starling.config;

import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.source.DataSource;
import dev.starling.keys.Keys;
import dev.starling.model.ModelTraits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Appends the {@code data} keys of a table to its source as options, as in {@code
 * my.csv?target=price}, so that every node parses the table in the same way.
 */
final class TableKeys {
  private static final String SECTION = "data.";
  private static final String SOURCE = SECTION + "source";

  /** Keys that are also source options of the same name. */
  private static final List<String> KEYS =
      List.of(
          "target",
          "without",
          "categorical",
          "schema",
          "sample-weights",
          "task",
          "header",
          "encoding",
          "missing",
          "validation",
          "test",
          "holdout-by");

  /** Default values, which are omitted from the options. */
  private static final List<String> SILENT = List.of("auto", "fill");

  private TableKeys() {}

  /** Returns the data source with its options. */
  static SourceSpec source(Settings settings) {
    DataSource source = settings.checked(SOURCE, () -> DataSource.parse(settings.text(SOURCE)));
    ReadingVersion reading = new ReadingVersion(settings.get(Keys.READING));
    Map<String, String> options = new LinkedHashMap<>();
    for (String key : KEYS) {
      String value = settings.text(SECTION + key);
      options.put(key, SILENT.contains(value) ? "" : value);
    }
    if (ModelTraits.of(settings.text(Keys.MODEL.name())).embedsColumns() && source.isTable()) {
      options.put(SourceSpec.EMBED, "yes");
    }
    options.put("by", Partitioners.clientColumn(settings.text(Keys.SPLIT.name())));
    if (settings.text(Keys.SPLIT.name()).equals("sites")
        && reading.has(ReadingRule.PART_FILES)
        && settings.checked(SOURCE, source::hasParts)) {
      options.put(DataSource.PARTS, "clients");
    }
    options.put(SourceSpec.SHARDED, settings.text(Keys.SHARDED.name()).equals("on") ? "yes" : "");
    if (!reading.optionValue().isEmpty() && source.isTable()) {
      options.put(ReadingVersion.OPTION, reading.optionValue());
    }
    return settings.checked(SOURCE, () -> source.withOptions(options));
  }
}
