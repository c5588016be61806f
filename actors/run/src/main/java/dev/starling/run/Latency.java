package dev.starling.run;

import dev.starling.random.RandomStream;
import java.util.Locale;

/**
 * Distribution of the network latency of a push, excluding its transmission time.
 *
 * <pre>  none                    0
 *   fixed:SECONDS           constant
 *   uniform:LOW,HIGH        uniform in [low, high)
 *   exponential:MEAN        Exp(1)·mean</pre>
 *
 * A random latency can reorder the pushes of one source. Immutable.
 *
 * @param lowSeconds smallest latency; 0 for the exponential distribution
 * @param spreadSeconds high − low if uniform, the mean if exponential, else 0
 */
public record Latency(Kind kind, double lowSeconds, double spreadSeconds) {
  private static final double NANOS = 1e9;

  /** About 146 years, so that the sum of two times in nanoseconds fits a {@code long}. */
  private static final double MOST_SECONDS = 4.6e9;

  /** Zero latency. */
  public static final Latency NONE = new Latency(Kind.FIXED, 0, 0);

  public Latency {
    Check.within("latency", lowSeconds, 0, MOST_SECONDS);
    Check.within("spread of the latency", spreadSeconds, 0, MOST_SECONDS);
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
        default -> throw refused(key, text, null);
      };
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException cause) {
      throw refused(key, text, cause);
    }
  }

  /** Returns whether the latency is always 0. */
  public boolean isNone() {
    return lowSeconds == 0 && spreadSeconds == 0;
  }

  /** Draws the latency of one push. */
  public long drawNs(RandomStream random) {
    double seconds =
        switch (kind) {
          case FIXED -> lowSeconds;
          case UNIFORM -> lowSeconds + spreadSeconds * random.nextDouble();
          case EXPONENTIAL -> spreadSeconds * random.nextExponential();
        };
    return (long) (seconds * NANOS);
  }

  private static IllegalArgumentException refused(String key, String text, RuntimeException cause) {
    return new IllegalArgumentException(
        key
            + " must be none, fixed:SECONDS, uniform:LOW,HIGH or exponential:MEAN, was '"
            + text
            + "'",
        cause);
  }

  /** Family of the distribution. */
  public enum Kind {
    FIXED,
    UNIFORM,
    EXPONENTIAL
  }
}
