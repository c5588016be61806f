package dev.starling.summary;

import java.util.Locale;

/**
 * Formats numbers for display, independently of the locale. A null or non-finite number is an en
 * dash.
 */
public final class NumberFormats {
  public static final String ABSENT = "–";
  private static final double BYTES_PER_MEGABYTE = 1e6;
  private static final String[] BYTE_UNITS = {"B", "kB", "MB", "GB", "TB", "PB"};

  private NumberFormats() {}

  /** Formats with a fixed number of decimals and thousands separators. */
  public static String fixed(Number value, int decimals) {
    return value == null || !Double.isFinite(value.doubleValue())
        ? ABSENT
        : String.format(Locale.ROOT, "%,." + decimals + "f", value.doubleValue());
  }

  /**
   * Formats with about three significant digits: 0, 1.23e-05, 0.0123, 0.12, 1.23, 12.3, 123, 1,234.
   */
  public static String compact(Number value) {
    double magnitude = magnitude(value);
    return magnitude >= 0.1 && magnitude < 1 ? fixed(value, 2) : precise(value);
  }

  /** Formats like {@link #compact}, but keeps three digits between 0.1 and 1: 0.123. */
  public static String precise(Number value) {
    double magnitude = magnitude(value);
    if (magnitude == 0) {
      return "0";
    }
    if (magnitude < 1e-3) {
      return String.format(Locale.ROOT, "%.2e", value.doubleValue());
    }
    int decimals =
        magnitude < 0.1 ? 4 : magnitude < 1 ? 3 : magnitude < 10 ? 2 : magnitude < 100 ? 1 : 0;
    return fixed(value, decimals);
  }

  private static double magnitude(Number value) {
    return value == null ? Double.NaN : Math.abs(value.doubleValue());
  }

  /** Formats a fraction as a percentage without the percent sign: 0.846 is "84.6". */
  public static String percent(Number share) {
    return fixed(share == null ? null : (Double) (100 * share.doubleValue()), 1);
  }

  /** Formats a fraction as a percentage: "84.6 %". */
  public static String share(Number share) {
    return share == null ? ABSENT : percent(share) + " %";
  }

  public static String count(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /** Returns a count with a noun whose plural ends in s: "1 row", "1,024 rows". */
  public static String counted(long count, String noun) {
    return count(count) + " " + noun + (count == 1 ? "" : "s");
  }

  public static String learners(int learners) {
    return counted(learners, "learner");
  }

  public static String features(int features) {
    return counted(features, "feature");
  }

  /** Formats a size in the decimal unit that leaves one to three digits before the point. */
  public static String bytes(long bytes) {
    double value = bytes;
    int unit = 0;
    while (value >= 1000 && unit < BYTE_UNITS.length - 1) {
      value /= 1000;
      unit++;
    }
    return compact(value) + " " + BYTE_UNITS[unit];
  }

  public static String megabytes(double bytes) {
    return compact(bytes / BYTES_PER_MEGABYTE);
  }

  /** Formats a duration as "0:07" or "1:02:03". */
  public static String clock(double seconds) {
    if (!Double.isFinite(seconds)) {
      return ABSENT;
    }
    long whole = Math.max(0, Math.round(seconds));
    long hours = whole / 3600;
    long minutes = whole / 60 % 60;
    return hours > 0
        ? String.format(Locale.ROOT, "%d:%02d:%02d", hours, minutes, whole % 60)
        : String.format(Locale.ROOT, "%d:%02d", minutes, whole % 60);
  }
}
