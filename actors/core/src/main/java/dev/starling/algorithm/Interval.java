package dev.starling.algorithm;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of finite numbers, written as in mathematics: {@code (0, 1]} or {@code [1, inf)}.
 * Declares the valid values of an algorithm's {@link Setting} and of a configuration key.
 * Immutable.
 */
public record Interval(String text, double min, double max) {
  private static final String BOUND = " *(-?inf|-?[0-9]+(?:\\.[0-9]+)?(?:e-?[0-9]+)?) *";
  private static final Pattern NOTATION = Pattern.compile("[\\[(]" + BOUND + "," + BOUND + "[])]");

  /** Parses the notation; returns empty if the text is not an interval. */
  public static Optional<Interval> parse(String text) {
    Matcher bounds = NOTATION.matcher(text);
    return bounds.matches()
        ? Optional.of(new Interval(text, bound(bounds.group(1)), bound(bounds.group(2))))
        : Optional.empty();
  }

  private static double bound(String text) {
    return Double.parseDouble(text.replace("inf", "Infinity"));
  }

  public boolean includesMin() {
    return text.startsWith("[");
  }

  /** Returns whether the value is inside; NaN and the infinities never are. */
  public boolean contains(double value) {
    return Double.isFinite(value)
        && (includesMin() ? value >= min : value > min)
        && (text.endsWith("]") ? value <= max : value < max);
  }

  @Override
  public String toString() {
    return text;
  }
}
