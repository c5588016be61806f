package dev.starling.run;

import dev.starling.check.Check;
import dev.starling.random.RandomStream;
import java.util.Locale;

/**
 * Distribution of the network latency of a push, excluding its transmission time.
 *
 * <pre>  none                    0
 *   fixed:SECONDS           constant
 *   uniform:LOW,HIGH        uniform in [low, high)
 *   exponential:MEAN        Exp(1)·mean
 *   lognormal:MEDIAN,SIGMA  median·e^(σ·Z), with Z standard normal</pre>
 *
 * A random latency can reorder the pushes of one source. Immutable.
 *
 * @param baseSeconds the median if log-normal, else the smallest latency
 * @param spread in seconds, high − low if uniform and the mean if exponential; σ if log-normal
 */
public record Latency(Kind kind, double baseSeconds, double spread) {
  private static final double NANOS = 1e9;

  /** About 146 years, so that the sum of two times in nanoseconds fits a {@code long}. */
  private static final double MOST_SECONDS = 4.6e9;

  /** Zero latency. */
  public static final Latency NONE = new Latency(Kind.FIXED, 0, 0);

  public Latency {
    Check.within("latency", baseSeconds, 0, MOST_SECONDS);
    Check.within("spread of the latency", spread, 0, MOST_SECONDS);
  }

  public static Latency fixed(double seconds) {
    return new Latency(Kind.FIXED, seconds, 0);
  }

  public static Latency uniform(double lowSeconds, double highSeconds) {
    return new Latency(Kind.UNIFORM, lowSeconds, highSeconds - lowSeconds);
  }

  public static Latency exponential(double meanSeconds) {
    return new Latency(Kind.EXPONENTIAL, 0, meanSeconds);
  }

  /**
   * Parses the syntax shown in the class comment.
   *
   * @param key the configuration key, for error messages
   */
  public static Latency parse(String key, String text) {
    String[] parts = text.strip().toLowerCase(Locale.ROOT).split(":", 2);
    try {
      return switch (parts[0]) {
        case "none" -> NONE;
        case "fixed" -> fixed(Double.parseDouble(parts[1]));
        case "exponential" -> exponential(Double.parseDouble(parts[1]));
        case "uniform" -> {
          String[] bounds = parts[1].split(",", 2);
          yield uniform(Double.parseDouble(bounds[0]), Double.parseDouble(bounds[1]));
        }
        case "lognormal" -> {
          String[] numbers = parts[1].split(",", 2);
          double medianSeconds = Double.parseDouble(numbers[0]);
          double sigma = Double.parseDouble(numbers[1]);
          if (!(medianSeconds > 0 && sigma >= 0)) {
            throw new IllegalArgumentException(
                key + " needs a median above 0 and a sigma of at least 0, was '" + text + "'");
          }
          yield new Latency(Kind.LOG_NORMAL, medianSeconds, sigma);
        }
        default -> throw refused(key, text, null);
      };
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException cause) {
      throw refused(key, text, cause);
    }
  }

  /** Returns whether the latency is always 0. */
  public boolean isNone() {
    return baseSeconds == 0 && spread == 0;
  }

  public long drawNs(RandomStream random) {
    double seconds =
        switch (kind) {
          case FIXED -> baseSeconds;
          case UNIFORM -> baseSeconds + spread * random.nextDouble();
          case EXPONENTIAL -> spread * random.nextExponential();
          case LOG_NORMAL ->
              Math.min(MOST_SECONDS, baseSeconds * StrictMath.exp(spread * random.nextGaussian()));
        };
    return (long) (seconds * NANOS);
  }

  private static IllegalArgumentException refused(String key, String text, RuntimeException cause) {
    return new IllegalArgumentException(
        "%s must be none, fixed:SECONDS, uniform:LOW,HIGH, exponential:MEAN or lognormal:MEDIAN,SIGMA, was '%s'"
            .formatted(key, text),
        cause);
  }

  /** Family of the distribution. */
  public enum Kind {
    FIXED,
    UNIFORM,
    EXPONENTIAL,
    LOG_NORMAL
  }
}
