package dev.starling.algorithm.custom;

import java.util.regex.Pattern;

/**
 * Declares a quantity that an algorithm {@linkplain AlgorithmContext#record records}, and that an
 * experiment can name in {@code measure}. Its result is the mean of the values that all learners
 * record after the experiment's burn-in. Immutable.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public final class Metric {
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");

  private final String name;
  private final String title;

  private Metric(String name, String title) {
    this.name = name;
    this.title = title;
  }

  /**
   * Declares a metric whose result is the mean of the recorded values.
   *
   * @param name lower-case words joined by hyphens, such as {@code message-age}
   * @param title the label of an axis, with the unit
   */
  public static Metric mean(String name, String title) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a metric cannot be called '%s': use a name such as message-age".formatted(name));
    }
    return new Metric(name, title);
  }

  public String name() {
    return name;
  }

  public String title() {
    return title;
  }
}
