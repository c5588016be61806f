package dev.starling.ops.runs;

import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.agrona.concurrent.SystemEpochClock;

/**
 * Builds run ids such as {@code 20261120-071500-250Z-9f3c-seed7}. The start time in UTC, to the
 * millisecond, makes them sort by time in every zone. Four random digits separate the runs of one
 * millisecond. Stateless.
 */
public final class RunId {
  private static final String PATTERN = "yyyyMMdd-HHmmss";
  private static final DateTimeFormatter SECOND = DateTimeFormatter.ofPattern(PATTERN, Locale.ROOT);
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern(PATTERN + "-SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private RunId() {}

  /** Returns a new id for a run that starts now. */
  public static String next(long seed) {
    return next("seed" + seed);
  }

  /** Returns a new id that ends in {@code purpose}. */
  public static String next(String purpose) {
    return of(SystemEpochClock.INSTANCE.time(), (short) UUID.randomUUID().hashCode(), purpose);
  }

  static String of(long epochMillis, short drawn, String purpose) {
    return String.join(
        "-",
        UTC.format(Instant.ofEpochMilli(epochMillis)),
        HexFormat.of().toHexDigits(drawn),
        purpose);
  }

  /** Returns the date and the second with which an id begins; empty if it has none. */
  static String timeText(String id) {
    return time(id, ZoneOffset.UTC).isPresent() ? id.substring(0, PATTERN.length()) : "";
  }

  /**
   * Returns the start time in {@code zone}; empty if the id has none. A time without {@code Z}, as
   * in the ids of stored runs, is taken to be local.
   */
  static Optional<LocalDateTime> time(String id, ZoneId zone) {
    try {
      return Optional.of(
          id.matches("\\d{8}-\\d{6}-\\d{3}Z.*")
              ? LocalDateTime.ofInstant(Instant.from(UTC.parse(id, new ParsePosition(0))), zone)
              : LocalDateTime.from(SECOND.parse(id, new ParsePosition(0))));
    } catch (DateTimeException otherName) {
      return Optional.empty();
    }
  }
}
