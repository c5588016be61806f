package dev.starling.data.text;

import java.util.regex.Pattern;

/**
 * Escapes CSV cells, including against formula injection. Text that begins like a spreadsheet
 * formula is prefixed with an apostrophe, which marks it as text; numbers are unchanged. Stateless.
 */
public final class CsvText {
  /** The last four are the full-width forms that East Asian keyboards produce. */
  private static final String BEGINS_FORMULA = "=+-@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20";

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d+[.,]?\\d*|[.,]\\d+)([eE][+-]?\\d+)?");

  private CsvText() {}

  /**
   * @param separator the column delimiter
   */
  public static String of(String text, char separator) {
    return quoted(withoutFormula(text), separator);
  }

  /** Marks text that begins like a formula as text, for a writer that does its own quoting. */
  public static String withoutFormula(String text) {
    boolean isFormula =
        text.length() > 1
            && BEGINS_FORMULA.indexOf(text.charAt(0)) >= 0
            && !NUMBER.matcher(text).matches();
    return isFormula ? "'" + text : text;
  }

  private static String quoted(String text, char separator) {
    boolean isPlain =
        text.indexOf(separator) < 0
            && text.indexOf('"') < 0
            && text.indexOf('\r') < 0
            && text.indexOf('\n') < 0;
    return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}
