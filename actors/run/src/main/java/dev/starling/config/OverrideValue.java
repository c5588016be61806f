package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;

/**
 * Parses the value of a command-line override. Lists, blocks and quoted strings are HOCON. Anything
 * else is literal text, so that {@code mlp:100,50} and {@code dir//a#b} need no quotes. Numbers
 * stay text too; {@link Settings} parses them.
 */
public final class OverrideValue {
  private static final String ORIGIN = "command line";

  private OverrideValue() {}

  /**
   * Applies an override of the form {@code key=value}.
   *
   * @param example a valid override, for the error message
   * @throws RunConfigException if the text has another form
   */
  public static Config set(Config config, String override, String example) {
    String[] parts = override.split("=", 2);
    String advice = "cannot set '" + override + "': write key=value, such as " + example;
    if (parts.length < 2) {
      throw new RunConfigException(advice);
    }
    try {
      return config.withValue(parts[0].strip(), of(parts[1]));
    } catch (ConfigException.BadPath e) {
      throw new RunConfigException(advice, e);
    }
  }

  static ConfigValue of(String typed) {
    String text = typed.strip();
    if (text.startsWith("[") || text.startsWith("{") || text.startsWith("\"")) {
      try {
        Config parsed = ConfigFactory.parseString("value = " + text);
        // A second key means that the text only began like a HOCON value.
        if (parsed.root().size() == 1 && isWhole(parsed.getValue("value"), text)) {
          return parsed.getValue("value");
        }
      } catch (ConfigException e) {
        // Invalid HOCON is literal text.
        return literal(text);
      }
    }
    return literal(text);
  }

  private static boolean isWhole(ConfigValue value, String text) {
    return value.valueType() != ConfigValueType.STRING || text.endsWith("\"");
  }

  private static ConfigValue literal(String text) {
    return ConfigValueFactory.fromAnyRef(text, ORIGIN);
  }
}
