package dev.starling.sim.experiment;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import dev.starling.config.RunConfigException;
import java.util.Map;
import java.util.function.Function;

/**
 * The values of one sweep point, which places errors at their lines in the experiment file.
 *
 * @param values by key
 * @param place formats a value's location; given null, the location to cite for an unset key
 */
public record PointSettings(Map<String, ConfigValue> values, Function<ConfigOrigin, String> place) {
  /** Parses the text of a key that is set, and reports any error as that key's. */
  <T> T read(String key, Function<String, T> parser) {
    ConfigValue value = values.get(key);
    String text = ExperimentText.text(value);
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new RunConfigException(
          place.apply(value.origin()) + key + " = " + text + ": " + e.getMessage(), e);
    }
  }

  /** Prefixes a validation error with the location of the key that its message begins with. */
  RunConfigException placed(IllegalArgumentException e) {
    ConfigValue value = values.get(e.getMessage().split("[ :]", 2)[0]);
    return new RunConfigException(
        place.apply(value == null ? null : value.origin()) + e.getMessage(), e);
  }
}
