package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Reads the values of the merged configuration as their keys declare them. Every number is parsed
 * from text, so that a file, a quoted value and an override obey one rule: 16, "16" and 1.6e1 are
 * the same integer, and 16.5 is none. Immutable.
 */
final class Settings {
  private static final Pattern BARE_NUMBER = Pattern.compile("[-+0-9.eE]+");
  private static final double NANOS = 1e9;

  private final Config config;

  /**
   * @param config holds every key
   */
  Settings(Config config) {
    this.config = config;
  }

  Config config() {
    return config;
  }

  /** Returns a copy in which a key has another value, and keeps its file and line. */
  Settings with(String key, String text) {
    return new Settings(
        config.withValue(
            key, ConfigValueFactory.fromAnyRef(text).withOrigin(config.getValue(key).origin())));
  }

  String text(String key) {
    ConfigValueType type = config.getValue(key).valueType();
    if (type == ConfigValueType.LIST || type == ConfigValueType.OBJECT) {
      throw refused(key, "must be text, such as " + exampleOf(key));
    }
    return config.getString(key);
  }

  /**
   * Returns a key's value, checked for type and range.
   *
   * @throws RunConfigException naming the key and its place
   */
  <T> T get(Key<T> key) {
    T value = parse(key);
    if (value instanceof Integer whole && !key.accepts(whole)) {
      throw notAnInteger(key, whole > key.range().max());
    }
    return checked(() -> key.require(value));
  }

  /** Returns a key's value like {@link #get}, or empty if it is {@code auto}. */
  <T> Optional<T> unlessAuto(Key<T> key) {
    return text(key.name()).equals(Key.AUTO) ? Optional.empty() : Optional.of(get(key));
  }

  /** Returns whether a key has its default value, which must not be {@code auto}. */
  boolean isDefault(Key<?> key) {
    return key.isNumber()
        ? decimal(key.name(), "must be a number, such as ")
                .compareTo(new BigDecimal(key.defaultText()))
            == 0
        : text(key.name()).equals(key.defaultText());
  }

  /** Returns a key's value without a check of its range, for a key that the run may not read. */
  <T> T unchecked(Key<T> key) {
    return parse(key);
  }

  /**
   * Returns whether a key is {@code auto} or has the value of {@link Key#example}, however spelled.
   */
  boolean isExample(Key<?> key) {
    if (List.of(Key.AUTO, key.example()).contains(shown(key.name()))) {
      return true;
    }
    Settings example = new Settings(config.withValue(key.name(), OverrideValue.of(key.example())));
    return !key.example().equals(Key.AUTO) && parse(key).equals(example.parse(key));
  }

  /** Checks the type of every value, including those that this run does not use. */
  void requireTypes() {
    for (Key<?> key : Keys.all()) {
      if (!(key.defaultText().equals(Key.AUTO) && text(key.name()).equals(Key.AUTO))) {
        parse(key);
      }
    }
  }

  /** Returns a valid value of a key or of an algorithm's setting, for error messages. */
  static String exampleOf(String key) {
    return Keys.find(key).map(Key::example).orElse(Key.AUTO);
  }

  @SuppressWarnings("unchecked") // The factories of Keys pair each type with its T.
  private <T> T parse(Key<T> key) {
    String name = key.name();
    Object value =
        switch (key.type()) {
          case TEXT -> text(name);
          case CHOICE -> choice(key);
          case BOOLEAN -> Boolean.valueOf(choice(key));
          case INT -> integer(name).orElseThrow(() -> notAnInteger(key, false));
          case LONG -> longInteger(name);
          case NUMBER -> decimal(name, "must be a number, such as ").doubleValue();
          case DURATION -> seconds(name);
          case NUMBERS -> numbers(name);
        };
    return (T) value;
  }

  private String choice(Key<?> key) {
    String text = text(key.name());
    if (!key.choices().contains(text)) {
      throw refused(key.name(), "must be one of " + String.join(", ", key.choices()));
    }
    return text;
  }

  /** Returns a key's value as an integer; empty if it is none. */
  Optional<Integer> integer(String key) {
    try {
      return Optional.of(new BigDecimal(text(key).strip()).intValueExact());
    } catch (NumberFormatException | ArithmeticException e) {
      return Optional.empty();
    }
  }

  private RunConfigException notAnInteger(Key<?> key, boolean isTooLarge) {
    int min = (int) key.range().min();
    return refused(
        key.name(),
        (min > 0 && key.accepts(0) ? "must be 0 or" : "must be")
            + " a whole number "
            + (isTooLarge ? "in " + key.range() : "of at least " + min));
  }

  private long longInteger(String key) {
    try {
      return decimal(key, "must be a whole number, such as ").longValueExact();
    } catch (ArithmeticException e) {
      throw refused(key, "must be a whole number, such as " + exampleOf(key));
    }
  }

  /** Parses a list; a single number and comma-separated numbers are lists too. */
  List<Double> numbers(String key) {
    ConfigValue value = config.getValue(key);
    List<String> texts =
        value instanceof ConfigList list
            ? list.stream().map(entry -> String.valueOf(entry.unwrapped())).toList()
            : Arrays.asList(text(key).split(",", -1));
    try {
      return texts.stream().map(text -> new BigDecimal(text.strip()).doubleValue()).toList();
    } catch (NumberFormatException e) {
      throw refused(key, "must be a list of numbers, such as [0.5, 1.5]");
    }
  }

  /** Parses a duration into seconds; only 0 may be written without a unit. */
  private double seconds(String key) {
    String text = text(key);
    String right = "must be a time with its unit, such as " + exampleOf(key);
    if (BARE_NUMBER.matcher(text).matches() && !text.equals("0")) {
      throw refused(key, right);
    }
    try {
      Duration time = config.getDuration(key);
      return time.getSeconds() + time.getNano() / NANOS;
    } catch (ConfigException | ArithmeticException e) {
      throw refused(key, right);
    }
  }

  /** Returns "FILE:LINE: " for a key that a file sets, else "". */
  String place(String key) {
    return Place.prefix(config.getValue(key).origin());
  }

  /** Returns a value as the user typed it. */
  String shown(String key) {
    ConfigValue value = config.getValue(key);
    return value.valueType() == ConfigValueType.LIST
        ? value.unwrapped().toString()
        : config.getString(key);
  }

  /** Returns the warning for a key that is set but has no effect. */
  IdleKey idle(String key, String cause) {
    return IdleKey.of(key, shown(key), cause).at(place(key));
  }

  /** Returns the warning for a part of a key's value that has no effect. */
  IdleKey idlePart(String key, String part, String cause) {
    return IdleKey.ofPart(key, shown(key), part, cause).at(place(key));
  }

  RunConfigException refused(String key, String right) {
    return new RunConfigException(place(key) + key + " = " + shown(key) + ": " + right);
  }

  /**
   * Runs {@code maker}. If it rejects a value with a message that begins with a key, the key's file
   * and line are prepended.
   */
  <T> T checked(Supplier<T> maker) {
    try {
      return maker.get();
    } catch (RunConfigException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      String first = e.getMessage().split(" ", 2)[0];
      throw new RunConfigException(
          (Keys.find(first).isPresent() ? place(first) : "") + e.getMessage(), e);
    }
  }

  /** Runs {@code maker}, and prefixes its error with {@code key} and that key's file and line. */
  <T> T checked(String key, Supplier<T> maker) {
    try {
      return maker.get();
    } catch (IllegalArgumentException e) {
      throw new RunConfigException(place(key) + key + ": " + e.getMessage(), e);
    }
  }

  private BigDecimal decimal(String key, String right) {
    try {
      return new BigDecimal(text(key).strip());
    } catch (NumberFormatException e) {
      throw refused(key, right + exampleOf(key));
    }
  }
}
