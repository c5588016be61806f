package dev.starling.data.text;

import dev.starling.data.DateOrder;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses dates and timestamps with a four-digit year: {@code 2024-01-31}, {@code 2024/01/31},
 * {@code 31.01.2024}, {@code 31/01/2024}, {@code 01/31/2024}, {@code 31 Jan 2024} and {@code Jan
 * 31, 2024}, each with an optional time such as {@code T17:30:00.5+01:00} or {@code 5:30 PM}, and
 * the month {@code 2024-01}. A time without an offset is taken as UTC. Stateless.
 *
 * <p>Patterns select the fields and {@code java.time} validates them; trying a list of formatters
 * would cost an exception for most cells.
 */
public final class TimeText {
  private static final int MIN_LENGTH = "2024-01".length();
  private static final int MAX_LENGTH = 64;
  private static final String TIME =
      "(?:(?:T|,? +)(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?<fraction>[.,]\\d+)?)?"
          + "(?: ?(?<half>[AP]M))?(?: ?(?:Z|UTC|GMT))?(?: ?(?<offset>[+-]\\d\\d(?::?\\d\\d)?))?)?";
  private static final Pattern YEAR_FIRST =
      withTime("(?<year>\\d{4})(?<mark>[-/.])(?<month>\\d\\d?)\\k<mark>(?<day>\\d\\d?)");
  private static final Pattern YEAR_LAST =
      withTime("(?<one>\\d\\d?)(?<mark>[-/.])(?<two>\\d\\d?)\\k<mark>(?<year>\\d{4})");
  private static final Pattern DAY_AND_NAME =
      withTime("(?<day>\\d\\d?)[- ](?<month>[A-Z]{3,9})[- ](?<year>\\d{4})");
  private static final Pattern NAME_AND_DAY =
      withTime("(?<month>[A-Z]{3,9})\\.? (?<day>\\d\\d?),? (?<year>\\d{4})");
  private static final Pattern MONTH_ONLY = Pattern.compile("((?:19|20)\\d\\d)-(0[1-9]|1[0-2])");

  private TimeText() {}

  private static Pattern withTime(String date) {
    return Pattern.compile(date + TIME, Pattern.CASE_INSENSITIVE);
  }

  /** Returns the seconds since 1970-01-01 UTC, or NaN if the trimmed text is not a valid time. */
  public static double epochSeconds(String text, DateOrder order) {
    if (text.length() < MIN_LENGTH || text.length() > MAX_LENGTH || !hasFields(text)) {
      return Double.NaN;
    }
    try {
      return parse(text, order);
    } catch (DateTimeException outOfRange) {
      return Double.NaN;
    }
  }

  /** Rejects most numbers without trying the patterns. */
  private static boolean hasFields(String text) {
    return text.indexOf('-', 1) > 0
        || text.indexOf('/') > 0
        || text.indexOf(' ') > 0
        || text.indexOf('.') != text.lastIndexOf('.');
  }

  private static double parse(String text, DateOrder order) {
    for (Pattern pattern : new Pattern[] {YEAR_FIRST, DAY_AND_NAME, NAME_AND_DAY}) {
      Matcher fields = pattern.matcher(text);
      if (fields.matches()) {
        return seconds(fields, month(fields.group("month")), number(fields, "day"));
      }
    }
    Matcher fields = YEAR_LAST.matcher(text);
    if (fields.matches()) {
      boolean isDotted = fields.group("mark").equals(".");
      return switch (isDotted ? DateOrder.DAY_FIRST : order) {
        case DAY_FIRST -> seconds(fields, number(fields, "two"), number(fields, "one"));
        case MONTH_FIRST -> seconds(fields, number(fields, "one"), number(fields, "two"));
        case AUTO -> Double.NaN;
      };
    }
    return MONTH_ONLY.matcher(text).matches() ? parse(text + "-01", order) : Double.NaN;
  }

  /** Returns the number of a month given by digits or by its English name; 0 for another word. */
  private static int month(String text) {
    if (Character.isDigit(text.charAt(0))) {
      return Integer.parseInt(text);
    }
    for (Month month : Month.values()) {
      if (month.name().startsWith(text.toUpperCase(Locale.ROOT))) {
        return month.getValue();
      }
    }
    return 0;
  }

  private static double seconds(Matcher fields, int month, int day) {
    LocalDate date = LocalDate.of(number(fields, "year"), month, day);
    int hour = number(fields, "hour");
    String half = fields.group("half");
    if (half != null) {
      if (hour > 12) {
        return Double.NaN;
      }
      hour = hour % 12 + (half.equalsIgnoreCase("PM") ? 12 : 0);
    }
    LocalTime time = LocalTime.of(hour, number(fields, "minute"), number(fields, "second"));
    String offset = fields.group("offset");
    String fraction = fields.group("fraction");
    return date.toEpochSecond(time, offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset))
        + (fraction == null ? 0 : Double.parseDouble(fraction.replace(',', '.')));
  }

  private static int number(Matcher fields, String name) {
    String digits = fields.group(name);
    return digits == null ? 0 : Integer.parseInt(digits);
  }
}
