package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * The rates of all learners of a run, per time unit. Text forms: {@code 1.5} for equal rates;
 * {@code alternating:0.5:1.5} for the first rate at even learners and the second at odd ones;
 * {@code uniform:0.5:1.5} for rates drawn uniformly from that range with the run's seed. Immutable.
 *
 * @param form how the rates vary across learners
 * @param first rate of the even learners, or the lower bound; above 0
 * @param second rate of the odd learners, or the upper bound; above 0
 */
public record RateProfile(Form form, double first, double second) {

  public RateProfile {
    requireRate(first);
    requireRate(second);
    if (form == Form.EQUAL && first != second) {
      throw new IllegalArgumentException("equal rates cannot be " + first + " and " + second);
    }
    if (form == Form.UNIFORM && first > second) {
      throw new IllegalArgumentException(
          "rates drawn between " + first + " and " + second + ": give the lower end first");
    }
  }

  /** How the rates of the learners differ. */
  public enum Form {
    /** All learners have the same rate. */
    EQUAL,
    /** Even learners have the first rate, odd learners the second. */
    ALTERNATING,
    /** Rates are drawn uniformly between the first and the second. */
    UNIFORM
  }

  /** Returns a profile that gives all learners {@code rate}, which must be above 0. */
  public static RateProfile equal(double rate) {
    return new RateProfile(Form.EQUAL, rate, rate);
  }

  public static RateProfile parse(String text) {
    String[] parts = text.trim().split(":", -1);
    try {
      if (parts.length == 1) {
        return equal(Double.parseDouble(parts[0]));
      }
      if (parts.length == 3 && parts[0].equals("alternating")) {
        return between(Form.ALTERNATING, parts);
      }
      if (parts.length == 3 && parts[0].equals("uniform")) {
        return between(Form.UNIFORM, parts);
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "\"" + text + "\" contains a value that is not a number" + FORMS, e);
    }
    throw new IllegalArgumentException("\"" + text + "\" is not a rate" + FORMS);
  }

  /** Returns whether all learners have the same rate. */
  public boolean isEqual() {
    return first == second;
  }

  /**
   * Returns the rate of each learner.
   *
   * @param stream name of the random stream, so that two profiles of one run draw differently
   */
  double[] draw(int learners, long seed, String stream) {
    double[] rates = new double[learners];
    switch (form) {
      case EQUAL -> Arrays.fill(rates, first);
      case ALTERNATING -> Arrays.setAll(rates, i -> i % 2 == 0 ? first : second);
      case UNIFORM -> {
        RandomStream random = RandomStream.named(seed, stream, 0);
        Arrays.setAll(rates, i -> first + (second - first) * random.nextDouble());
      }
    }
    return rates;
  }

  /** Returns the lowest possible rate. */
  double least() {
    return Math.min(first, second);
  }

  /** Returns the highest possible rate. */
  double largest() {
    return Math.max(first, second);
  }

  @Override
  public String toString() {
    return switch (form) {
      case EQUAL -> Double.toString(first);
      case ALTERNATING -> "alternating:" + first + ":" + second;
      case UNIFORM -> "uniform:" + first + ":" + second;
    };
  }

  private static final String FORMS =
      "; give a number, alternating:EVEN:ODD or uniform:LOW:HIGH, such as uniform:0.5:1.5";

  private static RateProfile between(Form form, String[] parts) {
    return new RateProfile(form, Double.parseDouble(parts[1]), Double.parseDouble(parts[2]));
  }

  private static void requireRate(double rate) {
    if (!(rate > 0) || Double.isInfinite(rate)) {
      throw new IllegalArgumentException("a rate must be above 0 per time unit, was " + rate);
    }
  }
}
