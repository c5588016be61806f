package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.data.ColumnList;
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
 * Adds the {@code data} keys of a table to the options of its source, so that every node parses the
 * table in the same way.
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

  /** The value of a key that stands for no option. A column may be called auto. */
  private static final Map<String, String> SILENT =
      Map.of("task", "auto", "header", "auto", "encoding", "auto", "missing", "fill");

  private TableKeys() {}

  /** Replaces a HOCON list of columns by the text that the key would have on the command line. */
  static Config withListsAsText(Config config) {
    Config plain = config;
    for (String key : List.of(Keys.WITHOUT.name(), Keys.CATEGORICAL.name())) {
      if (config.getValue(key) instanceof ConfigList list) {
        String text = ColumnList.format(list.unwrapped().stream().map(String::valueOf).toList());
        plain = plain.withValue(key, ConfigValueFactory.fromAnyRef(text).withOrigin(list.origin()));
      }
    }
    return plain;
  }

  /** Returns the data source with its options. */
  static SourceSpec source(Settings settings) {
    DataSource source = settings.checked(SOURCE, () -> DataSource.parse(settings.text(SOURCE)));
    ReadingVersion reading = new ReadingVersion(settings.get(Keys.READING));
    Map<String, String> options = new LinkedHashMap<>();
    for (String key : KEYS) {
      String value = settings.text(SECTION + key);
      options.put(key, value.equals(SILENT.get(key)) ? "" : value);
    }
    if (ModelTraits.of(settings.text(Keys.MODEL.name())).embedsColumns() && source.isTable()) {
      options.put(SourceSpec.EMBED, "yes");
    }
    if (settings.get(Keys.DP_EPSILON) > 0
        && source.isTable()
        && reading.has(ReadingRule.RELATED_ROWS)) {
      // A column that the rows select would change the model outside the privacy accounting.
      options.replace("holdout-by", "", "none");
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
