package dev.starling.data.text;

import dev.starling.data.DateOrder;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses dates and timestamps with a four-digit year: {@code 2024-01-31}, {@code 2024/01/31},
 * {@code 31.01.2024}, {@code 31/01/2024}, {@code 01/31/2024}, {@code 31 Jan 2024} and {@code Jan
 * 31, 2024}, each with an optional time such as {@code T17:30:00.5+01:00} or {@code 5:30 PM}, and
 * the month {@code 2024-01}. A time without an offset is taken as UTC. The timestamps of other
 * programs are first rewritten into these forms. Stateless.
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

  /** Leaves room for the name of a zone, which browsers spell out. */
  private static final int MAX_REWRITTEN_LENGTH = 2 * MAX_LENGTH;

  private static final List<Rewrite> REWRITES =
      List.of(
          new Rewrite("\\h+(at )?", " "), // CLDR: Jan 1, 2023 at 5:30 PM, with U+202F
          new Rewrite("^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,? ", ""), // RFC 5322
          new Rewrite(" m=[+-][\\d.]+$", ""), // Go's monotonic clock
          new Rewrite("^([a-z]{3} \\d\\d?) (\\d\\d:.*) (\\d{4})$", "$1 $3 $2"), // date(1), ctime(3)
          new Rewrite("^(\\d\\d)/([a-z]{3})/(\\d{4}):", "$1 $2 $3 "), // logs of web servers
          // A zone's name adds nothing to an offset: +0100 CET, +01:00[Europe/Paris], +0100 (CET)
          new Rewrite("([+-]\\d\\d:?\\d\\d|Z)(\\[.+]| \\(.+\\)| [a-z]{3,5}| [+-]\\d{2,4})$", "$1"));

  /**
   * The zones of RFC 5322, and those of Europe and the Pacific that have one meaning. The JDK's
   * rules for a region change with its version, and nodes must agree on their features.
   */
  private static final Map<String, String> OFFSETS =
      offsets(
          "-08 PST",
          "-07 PDT MST",
          "-06 MDT CST",
          "-05 CDT EST",
          "-04 EDT",
          "+00 UT WET",
          "+01 WEST CET",
          "+02 CEST EET",
          "+03 EEST MSK",
          "+09 JST KST",
          "+10 AEST",
          "+11 AEDT",
          "+12 NZST",
          "+13 NZDT");

  private static final Pattern RESEMBLES_TIME =
      Pattern.compile(
          "(?i)\\b\\d{1,4}([-/.])\\d\\d?\\1\\d{2,4}(?![.\\d-])|\\d{8}T\\d\\d"
              + "|\\d.*\\b(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\\b.*\\d\\d"
              + "|\\d{4}\\b.*\\d:\\d\\d");

  private record Rewrite(Pattern from, String to) {
    Rewrite(String from, String to) {
      this(Pattern.compile(from, Pattern.CASE_INSENSITIVE), to);
    }
  }

  private TimeText() {}

  private static Map<String, String> offsets(String... offsetsAndZones) {
    Map<String, String> offsets = new HashMap<>();
    for (String line : offsetsAndZones) {
      Stream.of(line.split(" ")).skip(1).forEach(zone -> offsets.put(zone, line.substring(0, 3)));
    }
    return Map.copyOf(offsets);
  }

  private static Pattern withTime(String date) {
    return Pattern.compile(date + TIME, Pattern.CASE_INSENSITIVE);
  }

  /** Returns the seconds since 1970-01-01 UTC, or NaN if the trimmed text is not a valid time. */
  public static double epochSeconds(String text, DateOrder order, ReadingVersion reading) {
    double seconds = ofPlainForm(text, order);
    boolean mayHaveOtherForm =
        reading.has(ReadingRule.MORE_TIME_FORMS)
            && text.indexOf(':') > 0
            && text.length() <= MAX_REWRITTEN_LENGTH;
    return Double.isNaN(seconds) && mayHaveOtherForm
        ? ofPlainForm(rewritten(text), order)
        : seconds;
  }

  /** Returns whether people would take the text for a date, whether or not it can be parsed. */
  public static boolean resemblesTime(String text) {
    return text.length() <= MAX_REWRITTEN_LENGTH && RESEMBLES_TIME.matcher(text).find();
  }

  private static String rewritten(String text) {
    String plain = text;
    for (Rewrite rewrite : REWRITES) {
      plain = rewrite.from().matcher(plain).replaceAll(rewrite.to());
    }
    int zone = plain.lastIndexOf(' ') + 1;
    return plain.substring(0, zone)
        + OFFSETS.getOrDefault(plain.substring(zone), plain.substring(zone));
  }

  private static double ofPlainForm(String text, DateOrder order) {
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
