package dev.starling.data.text;

import ch.randelshofer.fastdoubleparser.JavaDoubleParser;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads numbers as people and programs write them: {@code -1.5e3}, {@code 1,234.5}, and where a
 * comma marks decimals {@code 1,5} and {@code 1.234,5}. Used by one thread.
 */
public final class NumberText {
  /** What programs write for a cell that holds nothing. */
  private static final Set<String> GAPS =
      Set.of("?", "na", "n/a", "#n/a", "#na", "<na>", "nan", "-nan", "null", "#n/a n/a", "#null!");

  /** What people write for it among numbers; it may be a word elsewhere. */
  private static final Set<String> GAPS_AMONG_NUMBERS = Set.of("-", "--", ".", "none", "nil");

  private static final int LONGEST_GAP = 8;

  /** No-break, narrow and thin blanks, and apostrophes, part thousands in some countries. */
  private static final String OTHER_GROUPS = "[ \\u00A0\\u202F\\u2009'\\u2019]";

  private static final Pattern GROUPED_BY_COMMA = grouped(",", "\\.");
  private static final Pattern GROUPED_BY_POINT = grouped("\\.", ",");

  private final boolean decimalComma;
  private char[] scratch = new char[32];

  /**
   * @param decimalComma whether {@code 1,5} is one and a half
   */
  public NumberText(boolean decimalComma) {
    this.decimalComma = decimalComma;
  }

  private static Pattern grouped(String group, String decimal) {
    String separator = "(?:" + group + "|" + OTHER_GROUPS + ")";
    return Pattern.compile("[+-]?\\d{1,3}(?:" + separator + "\\d{3})+(?:" + decimal + "\\d*)?");
  }

  /** Whether these characters, without blanks around them, stand for nothing. */
  public static boolean isMissing(char[] text, int from, int to) {
    return from == to || isAmong(GAPS, text, from, to);
  }

  /** Whether they stand for nothing where the rest of the column holds numbers. */
  public static boolean isMissingNumber(char[] text, int from, int to) {
    return isMissing(text, from, to) || isAmong(GAPS_AMONG_NUMBERS, text, from, to);
  }

  private static boolean isAmong(Set<String> words, char[] text, int from, int to) {
    return to - from <= LONGEST_GAP
        && !isDigit(text[from])
        && words.contains(new String(text, from, to - from).toLowerCase(Locale.ROOT));
  }

  /** 1 for true, 0 for false, in whatever case; else NaN. */
  public static double truth(char[] text, int from, int to) {
    int length = to - from;
    if (length != 4 && length != 5) {
      return Double.NaN;
    }
    String word = new String(text, from, length);
    return word.equalsIgnoreCase("true") ? 1 : word.equalsIgnoreCase("false") ? 0 : Double.NaN;
  }

  /**
   * The number that these characters write, finite; NaN when they write none. A currency's sign or
   * a percent sign beside it says nothing.
   */
  public double of(char[] text, int from, int to) {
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

  /** Whether a currency's sign or a percent sign stands beside the number. */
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
    // With decimal commas 1.234 is above a thousand.
    boolean mayBeGrouped = decimalComma && to - from > 4;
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

  /** With commas for decimals, or with thousands parted. */
  private double grouped(char[] text, int from, int to) {
    scratch = to - from > scratch.length ? new char[2 * (to - from)] : scratch;
    boolean isGrouped =
        (decimalComma ? GROUPED_BY_POINT : GROUPED_BY_COMMA)
            .matcher(new String(text, from, to - from))
            .matches();
    char decimal = decimalComma ? ',' : '.';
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
   * Whether it is {@code [sign] digits [. digits] [e [sign] digits]}. Java also reads "1f" and
   * "1d", which no table means as numbers.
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
