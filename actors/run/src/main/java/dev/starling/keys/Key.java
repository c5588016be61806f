package dev.starling.keys;

import dev.starling.algorithm.Interval;
import dev.starling.algorithm.Setting;
import dev.starling.check.Check;
import java.util.List;
import java.util.Optional;

/**
 * Declares one configuration key. Only {@link Keys} creates and completes instances, while it is
 * initialized; they do not change afterwards.
 *
 * @param <T> the Java type of the key's value
 */
public final class Key<T> {
  /** The value that lets Starling choose. */
  public static final String AUTO = "auto";

  /** The kinds of value, each with the Java type that it is read as. */
  public enum Type {
    /** {@code String}. */
    TEXT,
    /** {@code String}, one of {@link Key#choices}. */
    CHOICE,
    /** {@code Boolean}. */
    BOOLEAN,
    /** {@code Integer}. */
    INT,
    /** {@code Long}. */
    LONG,
    /** {@code Double}. */
    NUMBER,
    /** {@code Double} in seconds, written with a unit, such as {@code 250ms}. */
    DURATION,
    /** {@code List<Double>}, not empty; the range applies to each element. */
    NUMBERS
  }

  private final String name;
  private final Type type;
  private final String defaultText;
  private final Interval range;
  private final List<String> choices;
  private String summary = "";
  private String details = "";
  private String autoRule = "";
  private String autoDetails = "";
  private String example;
  private boolean allowsZero;
  private boolean isSimulationOnly;
  private boolean isStoredOnly;

  Key(String name, Type type, String defaultText, String range, List<String> choices) {
    this.name = name;
    this.type = type;
    this.defaultText = defaultText;
    this.range =
        Interval.parse(range)
            .orElseThrow(() -> new IllegalArgumentException(name + ": bad range " + range));
    this.choices = choices;
    example = defaultText;
  }

  /** Sets the short help text, which {@code --help} shows for the key's option. */
  Key<T> help(String summary) {
    return help(summary, "");
  }

  /** Sets the short help text, and the details that only the reference adds. */
  Key<T> help(String summary, String details) {
    this.summary = summary;
    this.details = details;
    return this;
  }

  /**
   * Documents the default {@code auto}.
   *
   * @param example the value that it most often resolves to
   * @param rule how the value is chosen, without a final full stop
   */
  Key<T> auto(String example, String rule) {
    this.example = example;
    autoRule = rule;
    return this;
  }

  /**
   * Documents the default {@code auto} with details that only the reference adds.
   *
   * @param details sentences that follow the rule, without a final full stop
   */
  Key<T> auto(String example, String rule, String details) {
    autoDetails = details;
    return auto(example, rule);
  }

  /** Accepts 0 in addition to the range, to switch a feature off. */
  Key<T> orZero() {
    allowsZero = true;
    return this;
  }

  /** Marks a key that real-time runs ignore with a warning. */
  Key<T> simulationOnly() {
    isSimulationOnly = true;
    return this;
  }

  /** Marks a key that a run directory records, and that a user cannot set. */
  Key<T> storedOnly() {
    isStoredOnly = true;
    return this;
  }

  /** Returns the full path, such as {@code run.learners}. */
  public String name() {
    return name;
  }

  /** Returns the first element of the path, such as {@code run}. */
  public String section() {
    return name.substring(0, name.indexOf('.'));
  }

  public Type type() {
    return type;
  }

  /** Returns the default as a user would type it after {@code --set}. */
  public String defaultText() {
    return defaultText;
  }

  /** Returns a valid value for error messages: the default, or what {@code auto} resolves to. */
  public String example() {
    return example;
  }

  public Interval range() {
    return range;
  }

  public List<String> choices() {
    return choices;
  }

  public String summary() {
    return summary;
  }

  /** Returns how {@code auto} is resolved; empty if the key has a fixed default. */
  public Optional<String> autoRule() {
    return autoRule.isEmpty() ? Optional.empty() : Optional.of(autoRule);
  }

  public boolean isSimulationOnly() {
    return isSimulationOnly;
  }

  public boolean isStoredOnly() {
    return isStoredOnly;
  }

  /** Returns whether the value is always a single number once {@code auto} is resolved. */
  public boolean isNumber() {
    return (type == Type.INT || type == Type.LONG || type == Type.NUMBER) && !example.equals(AUTO);
  }

  /** Returns the complete help text, in one line. */
  public String description() {
    return summary
        + (details.isEmpty() ? "" : " " + details)
        + (autoRule.isEmpty() ? "" : " auto: " + autoRule + ".")
        + (autoDetails.isEmpty() ? "" : " " + autoDetails + ".")
        + (isSimulationOnly ? " Simulation only." : "")
        + (isStoredOnly ? " Cannot be set." : "");
  }

  /** Describes the type and the range, such as "integer in [1, inf)". */
  public String domain() {
    String within = Double.isInfinite(range.min()) ? "" : " in " + range;
    return (allowsZero ? "0, or " : "")
        + switch (type) {
          case TEXT -> "text";
          case CHOICE -> "one of " + String.join(", ", choices);
          case BOOLEAN -> "true or false";
          case INT, LONG -> "integer" + within;
          case NUMBER -> "number" + within;
          case DURATION -> "duration with a unit," + within + " s";
          case NUMBERS -> "list of numbers" + within;
        };
  }

  public boolean accepts(double value) {
    return range.contains(value) || (allowsZero && value == 0);
  }

  /**
   * Checks a value against the declaration.
   *
   * @return the value
   * @throws IllegalArgumentException if it is invalid; the message begins with the key's name
   */
  public T require(T value) {
    if (value instanceof Number number) {
      requireInRange(number.doubleValue());
    } else if (value instanceof List<?> numbers) {
      Check.argument(
          !numbers.isEmpty(), "%s must list at least one number, such as %s", name, example);
      numbers.forEach(number -> requireInRange((Double) number));
    } else if (type == Type.CHOICE && !choices.contains(value)) {
      throw new IllegalArgumentException(name + " must be " + domain() + ", was '" + value + "'");
    }
    return value;
  }

  private void requireInRange(double value) {
    if (!accepts(value)) {
      String bound =
          Double.isFinite(range.max())
              ? "lie in " + range
              : (range.includesMin() ? "be at least " : "be above ") + plain(range.min());
      throw new IllegalArgumentException(
          name + " must " + (allowsZero ? "be 0 or " : "") + bound + ", was " + plain(value));
    }
  }

  private static String plain(double value) {
    return value == 0 || (Math.abs(value) > 1e-9 && Math.abs(value) < 1e15)
        ? Setting.format(value)
        : Double.toString(value);
  }

  @Override
  public String toString() {
    return name;
  }
}
