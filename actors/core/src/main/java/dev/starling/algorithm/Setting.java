package dev.starling.algorithm;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Declares one numeric hyperparameter of an algorithm, which users set as {@code algorithm.NAME}.
 * Immutable.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public final class Setting {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

  private final String name;
  private final boolean isInteger;
  private final double defaultValue;
  private final Interval range;
  private final String help;
  private final Setting fallback;

  private Setting(
      String name,
      boolean isInteger,
      double defaultValue,
      Interval range,
      String help,
      Setting fallback) {
    if (!NAME.matcher(name).matches() || AlgorithmSettings.COMMON_KEYS.contains(name)) {
      throw new IllegalArgumentException(
          "a setting cannot be called '%s': use a name such as mixing-weight, and none of %s"
              .formatted(name, String.join(", ", AlgorithmSettings.COMMON_KEYS)));
    }
    this.name = name;
    this.isInteger = isInteger;
    this.defaultValue = defaultValue;
    this.range = range;
    this.help = help;
    this.fallback = fallback;
    if (!range.contains(defaultValue)) {
      throw new IllegalArgumentException(
          "the default of %s must be %s, was %s".formatted(name, domain(), defaultValue));
    }
  }

  /**
   * Declares an integer setting.
   *
   * @param name lower-case words joined by hyphens, such as {@code sync-period}
   * @param range an interval, such as {@code [1, inf)}
   * @param help one or more sentences for {@code starling algorithms}
   */
  public static Setting ofInt(String name, int defaultValue, String range, String help) {
    return new Setting(name, true, defaultValue, interval(name, range), help, null);
  }

  /**
   * Declares a real-valued setting.
   *
   * @param name lower-case words joined by hyphens, such as {@code outer-lr}
   * @param range an interval, such as {@code (0, 1]}
   * @param help one or more sentences for {@code starling algorithms}
   */
  public static Setting ofDouble(String name, double defaultValue, String range, String help) {
    return new Setting(name, false, defaultValue, interval(name, range), help, null);
  }

  /** Returns a copy with another default. */
  public Setting withDefault(double value) {
    return new Setting(name, isInteger, value, range, help, fallback);
  }

  /** Returns a copy that takes the value of {@code other} unless it is set itself. */
  public Setting withFallback(Setting other) {
    return new Setting(name, isInteger, defaultValue, range, help, other);
  }

  public String name() {
    return name;
  }

  public double defaultValue() {
    return defaultValue;
  }

  public String help() {
    return help;
  }

  public Optional<Setting> fallback() {
    return Optional.ofNullable(fallback);
  }

  /** Describes the type and the range, such as "an integer in [1, inf)". */
  public String domain() {
    return (isInteger ? "an integer in " : "a number in ") + range;
  }

  /**
   * Parses a value; 16 and 1.6e1 are the same integer.
   *
   * @throws IllegalArgumentException if the text is not of this type and range
   */
  public double parse(String text) {
    try {
      BigDecimal number = new BigDecimal(text.strip());
      double value = isInteger ? number.intValueExact() : number.doubleValue();
      if (range.contains(value)) {
        return value;
      }
    } catch (NumberFormatException | ArithmeticException e) {
      throw new IllegalArgumentException("must be " + domain(), e);
    }
    throw new IllegalArgumentException("must be " + domain());
  }

  /** Formats a value so that {@link #parse} returns it exactly. */
  public static String format(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private static Interval interval(String name, String range) {
    return Interval.parse(range)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the range of %s must be an interval such as (0, 1] or [1, inf), was '%s'"
                    .formatted(name, range)));
  }
}
