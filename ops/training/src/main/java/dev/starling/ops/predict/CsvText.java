package dev.starling.ops.predict;

import java.util.regex.Pattern;

/**
 * A cell of a CSV file that people open in a spreadsheet, which would run text that begins like a
 * formula. Such text gets an apostrophe before it, by which spreadsheets know text; numbers stay as
 * they are. Stateless.
 */
final class CsvText {
  /** The last four are those of Asian keyboards. */
  private static final String BEGINS_FORMULA = "=+-@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20";

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d+[.,]?\\d*|[.,]\\d+)([eE][+-]?\\d+)?");

  private CsvText() {}

  /**
   * @param separator of columns
   */
  static String of(String text, char separator) {
    boolean isRun =
        text.length() > 1
            && BEGINS_FORMULA.indexOf(text.charAt(0)) >= 0
            && !NUMBER.matcher(text).matches();
    return quoted(isRun ? "'" + text : text, separator);
  }

  private static String quoted(String text, char separator) {
    boolean isPlain =
        text.chars().noneMatch(c -> c == separator || c == '"' || c == '\r' || c == '\n');
    return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}
