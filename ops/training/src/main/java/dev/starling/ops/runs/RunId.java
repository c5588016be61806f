package dev.starling.ops.runs;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.agrona.concurrent.EpochClock;

/**
 * Builds run ids from the start time and the seed, so that they sort chronologically. Stateless.
 */
public final class RunId {
  private static final String PATTERN = "yyyyMMdd-HHmmss";
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(PATTERN, Locale.ROOT);

  private RunId() {}

  /** Returns an id such as {@code 20261120-071500-seed7}. */
  public static String of(EpochClock clock, ZoneId zone, long seed) {
    return TIME.withZone(zone).format(Instant.ofEpochMilli(clock.time())) + "-seed" + seed;
  }

  /** Returns the timestamp prefix of an id; empty if it has none. */
  static String timeText(String id) {
    return time(id).isPresent() ? id.substring(0, PATTERN.length()) : "";
  }

  /** Parses the timestamp prefix of an id; empty if it has none. */
  static Optional<LocalDateTime> time(String id) {
    if (id.length() < PATTERN.length()) {
      return Optional.empty();
    }
    try {
      return Optional.of(LocalDateTime.parse(id.substring(0, PATTERN.length()), TIME));
    } catch (DateTimeException otherName) {
      return Optional.empty();
    }
  }
}
