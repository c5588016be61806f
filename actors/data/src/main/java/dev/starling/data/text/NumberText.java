package dev.starling.data.text;

import ch.randelshofer.fastdoubleparser.JavaDoubleParser;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses numbers in common notations: {@code -1.5e3} and {@code 1,234.5}, and with a decimal comma
 * {@code 1,5} and {@code 1.234,5}. Immutable.
 */
public record NumberText(boolean hasDecimalComma, boolean hasAnyMinus) {
  /** Missing-value markers in any column. */
  private static final Set<String> MISSING_MARKERS =
      Set.of("?", "na", "n/a", "#n/a", "#na", "<na>", "nan", "-nan", "null", "#n/a n/a", "#null!");

  /** Missing-value markers in numeric columns only; elsewhere they may be categories. */
  private static final Set<String> NUMERIC_MISSING_MARKERS = Set.of("-", "--", ".", "none", "nil");

  /** Words that people write for a missing number, and that are ordinary categories elsewhere. */
  private static final Set<String> WORDS_FOR_MISSING =
      Set.of("unknown", "missing", "n.a.", "n.d.", "\u2013", "\u2014");

  /** The minus sign, hyphens, dashes, and the small and full-width hyphen-minus. */
  private static final Pattern OTHER_MINUS = Pattern.compile("[\u2212\u2010-\u2014\uFE63\uFF0D]");

  /** Negative amounts of accounting: (5), 5- and -$5. */
  private static final Pattern NEGATED = Pattern.compile("\\(([^-+]+)\\)|([^-+]+)-|-([^-+]+)");

  private static final int MAX_MARKER_LENGTH = 8;

  /** Other thousands separators: ordinary, no-break, narrow and thin spaces, and apostrophes. */
  private static final String OTHER_GROUPS = "[ \\u00A0\\u202F\\u2009'\\u2019]";

  private static final Pattern GROUPED_BY_COMMA = grouped(",", "\\.");
  private static final Pattern GROUPED_BY_POINT = grouped("\\.", ",");

  /**
   * @param hasDecimalComma whether {@code 1,5} is one and a half
   */
  public NumberText(boolean hasDecimalComma) {
    this(hasDecimalComma, false);
  }

  /** Returns a parser that also reads −5 with a typographic minus or dash, (5), 5- and -$5. */
  public static NumberText withAnyMinus(boolean hasDecimalComma) {
    return new NumberText(hasDecimalComma, true);
  }

  /** Returns the markers that {@link #isMissing} accepts in any case, in lower case and sorted. */
  public static List<String> missingMarkers() {
    return MISSING_MARKERS.stream().sorted().toList();
  }

  /** Returns whether the text is a word such as "unknown", which among numbers means missing. */
  public static boolean isWordForMissing(String text) {
    return isAmong(WORDS_FOR_MISSING, text);
  }

  private static Pattern grouped(String group, String decimal) {
    String separator = "(?:" + group + "|" + OTHER_GROUPS + ")";
    return Pattern.compile("[+-]?\\d{1,3}(?:" + separator + "\\d{3})+(?:" + decimal + "\\d*)?");
  }

  /** Returns whether the already trimmed text is empty or a missing-value marker. */
  public static boolean isMissing(String text) {
    return text.isEmpty() || isAmong(MISSING_MARKERS, text);
  }

  /** Returns whether the text is a missing value in a numeric column. */
  public static boolean isMissingNumber(String text) {
    return isMissing(text) || isAmong(NUMERIC_MISSING_MARKERS, text);
  }

  private static boolean isAmong(Set<String> words, String text) {
    return text.length() <= MAX_MARKER_LENGTH && words.contains(text.toLowerCase(Locale.ROOT));
  }

  /** Returns 1 for "true" and 0 for "false", ignoring case; otherwise NaN. */
  public static double parseBoolean(String word) {
    return word.equalsIgnoreCase("true") ? 1 : word.equalsIgnoreCase("false") ? 0 : Double.NaN;
  }

  /**
   * Parses a finite number, or returns NaN. A leading or trailing currency or percent sign is
   * ignored.
   */
  public double of(char[] text, int from, int to) {
    double value = withAsciiSign(text, from, to);
    return hasAnyMinus && Double.isNaN(value) && mayHaveOtherMinus(text, from, to)
        ? withOtherMinus(new String(text, from, to - from))
        : value;
  }

  private static boolean mayHaveOtherMinus(char[] text, int from, int to) {
    return to - from > 1 && !Character.isLetter(text[from]) && !Character.isLetter(text[to - 1]);
  }

  private double withOtherMinus(String cell) {
    String ascii = OTHER_MINUS.matcher(cell).replaceAll("-");
    Matcher negated = NEGATED.matcher(ascii);
    if (!negated.matches()) {
      return withAsciiSign(ascii.toCharArray(), 0, ascii.length());
    }
    String amount = negated.replaceFirst("$1$2$3");
    return 0 - withAsciiSign(amount.toCharArray(), 0, amount.length());
  }

  private double withAsciiSign(char[] text, int from, int to) {
    if (from == to) {
      return Double.NaN;
    }
    int first = isUnit(text[from]) ? from + 1 : from;
    int end = isUnit(text[to - 1]) ? to - 1 : to;
    while (first < end && isBlank(text[first])) {
      first++;
    }
    while (first < end && isBlank(text[end - 1])) {
      end--;
    }
    return bare(text, first, end);
  }

  private static boolean isUnit(char c) {
    return c == '$' || c == '%' || c == '\u20AC' || c == '\u00A3' || c == '\u00A5';
  }

  /** Returns whether the number has a leading or trailing currency or percent sign. */
  public static boolean hasUnit(String number) {
    return !number.isEmpty()
        && (isUnit(number.charAt(0)) || isUnit(number.charAt(number.length() - 1)));
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\u00A0' || c == '\u202F';
  }

  private double bare(char[] text, int from, int to) {
    if (from >= to || !mayBegin(text[from])) {
      return Double.NaN;
    }
    // With decimal commas, the point in 1.234 is a thousands separator.
    boolean mayBeGrouped = hasDecimalComma && to - from > 4;
    return !mayBeGrouped && isPlain(text, from, to)
        ? parsed(text, from, to)
        : grouped(text, from, to);
  }

  public double of(String text) {
    return of(text.toCharArray(), 0, text.length());
  }

  private static boolean mayBegin(char c) {
    return isDigit(c) || c == '-' || c == '+' || c == '.' || c == ',';
  }

  /** Parses a number that may have a decimal comma or thousands separators. */
  private double grouped(char[] text, int from, int to) {
    char[] scratch = new char[to - from];
    boolean isGrouped =
        (hasDecimalComma ? GROUPED_BY_POINT : GROUPED_BY_COMMA)
            .matcher(new String(text, from, to - from))
            .matches();
    char decimal = hasDecimalComma ? ',' : '.';
    int length = 0;
    for (int i = from; i < to; i++) {
      char c = text[i];
      if (c == decimal) {
        scratch[length++] = '.';
      } else if (!isGrouped || isDigit(c) || c == '+' || c == '-') {
        scratch[length++] = c;
      }
    }
    return isPlain(scratch, 0, length) ? parsed(scratch, 0, length) : Double.NaN;
  }

  private static double parsed(char[] text, int from, int to) {
    double value = JavaDoubleParser.parseDouble(text, from, to - from);
    return Double.isInfinite(value) ? Double.NaN : value + 0.0; // turns −0 into 0
  }

  /**
   * Returns whether the text matches {@code [sign] digits [. digits] [e [sign] digits]}. Java's
   * parser also accepts "1f" and "1d", which are not numbers in a table.
   */
  private static boolean isPlain(char[] text, int from, int to) {
    int at = from;
    if (text[at] == '+' || text[at] == '-') {
      at++;
    }
    int whole = afterDigits(text, at, to);
    int digits = whole - at;
    at = whole;
    if (at < to && text[at] == '.') {
      int fraction = afterDigits(text, at + 1, to);
      digits += fraction - at - 1;
      at = fraction;
    }
    if (digits == 0) {
      return false;
    }
    return at == to || isExponent(text, at, to);
  }

  private static boolean isExponent(char[] text, int from, int to) {
    int at = from + 1;
    if ((text[from] != 'e' && text[from] != 'E') || at == to) {
      return false;
    }
    if (text[at] == '+' || text[at] == '-') {
      at++;
    }
    return at < to && afterDigits(text, at, to) == to;
  }

  private static int afterDigits(char[] text, int from, int to) {
    int at = from;
    while (at < to && isDigit(text[at])) {
      at++;
    }
    return at;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}
