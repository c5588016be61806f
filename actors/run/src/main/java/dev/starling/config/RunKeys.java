package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The keys that there are, read from {@code starling-run.conf}: that file alone says which keys
 * exist, in which order people see them, what they mean, and what they are when nobody sets them.
 * Immutable.
 */
public final class RunKeys {
  private static final String RESOURCE = "starling-run.conf";
  private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?");

  private final Config defaults;
  private final Map<String, ConfigValue> byKey;

  private RunKeys(Config defaults) {
    this.defaults = defaults;
    byKey =
        defaults.entrySet().stream()
            .sorted(Comparator.comparingInt(entry -> entry.getValue().origin().lineNumber()))
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey, Map.Entry::getValue, (a, b) -> a, LinkedHashMap::new));
  }

  public static RunKeys load() {
    return new RunKeys(
        ConfigFactory.parseResources(
            RunKeys.class.getClassLoader(),
            RESOURCE,
            ConfigParseOptions.defaults().setAllowMissing(false)));
  }

  Config defaults() {
    return defaults;
  }

  /** All keys, in the order of the file. */
  public List<String> all() {
    return List.copyOf(byKey.keySet());
  }

  public boolean contains(String key) {
    return byKey.containsKey(key);
  }

  boolean isSection(String path) {
    return defaults.hasPath(path) && !contains(path);
  }

  /** Which kind of value belongs to a key; text that may also be a number counts as text. */
  public ConfigValueType typeOf(String key) {
    ConfigValueType type = byKey.get(key).valueType();
    return type == ConfigValueType.STRING && NUMBER.matcher(exampleOf(key)).matches()
        ? ConfigValueType.NUMBER
        : type;
  }

  /** A value that a key may have: its default, or what that stands for. */
  public String exampleOf(String key) {
    return AlgorithmKeys.isSetting(key)
        ? AutoValues.AUTO
        : AutoValues.exampleOf(key, defaultOf(key));
  }

  String defaultOf(String key) {
    ConfigValue value = byKey.get(key);
    return value.valueType() == ConfigValueType.LIST
        ? value.unwrapped().toString()
        : defaults.getString(key);
  }

  public List<KeyDoc> docs() {
    return byKey.entrySet().stream()
        .map(entry -> new KeyDoc(entry.getKey(), defaultOf(entry.getKey()), comment(entry)))
        .toList();
  }

  private static String comment(Map.Entry<String, ConfigValue> entry) {
    return entry.getValue().origin().comments().stream()
        .map(String::strip)
        .collect(Collectors.joining(" "));
  }
}
