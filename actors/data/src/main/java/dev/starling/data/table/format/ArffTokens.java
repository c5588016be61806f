package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.text.NumberText;

/**
 * Splits one line of an ARFF file into values and the punctuation {@code , { }}. Values may be in
 * single or double quotes, with backslash escapes; % starts a comment. Used by one thread.
 */
final class ArffTokens {
  private final String file;
  private final long line;
  private final String text;
  private final NumberText numbers = new NumberText(false);
  private int at;

  ArffTokens(String file, long line, String text) {
    this.file = file;
    this.line = line;
    this.text = text;
  }

  long line() {
    return line;
  }

  boolean isNumber(String value) {
    return !Double.isNaN(numbers.of(value));
  }

  boolean isAtEnd() {
    while (at < text.length() && text.charAt(at) <= ' ') {
      at++;
    }
    return at == text.length() || text.charAt(at) == '%';
  }

  boolean isAtQuote() {
    return !isAtEnd() && (text.charAt(at) == '\'' || text.charAt(at) == '"');
  }

  /** Consumes {@code punctuation} if it is next, and returns whether it was. */
  boolean skip(char punctuation) {
    boolean isNext = !isAtEnd() && text.charAt(at) == punctuation;
    at += isNext ? 1 : 0;
    return isNext;
  }

  /** Consumes and returns the next value, without its quotes. */
  String value() {
    if (isAtEnd() || isDelimiter(text.charAt(at))) {
      throw error("lacks a value; ARFF writes ? for a missing one", "");
    }
    if (isAtQuote()) {
      return quoted(text.charAt(at));
    }
    int from = at;
    while (at < text.length() && !isDelimiter(text.charAt(at))) {
      at++;
    }
    return text.substring(from, at);
  }

  private static boolean isDelimiter(char c) {
    return c <= ' ' || c == ',' || c == '{' || c == '}' || c == '%';
  }

  private String quoted(char quote) {
    StringBuilder value = new StringBuilder();
    at++;
    while (at < text.length()) {
      char c = text.charAt(at++);
      if (c == quote) {
        return value.toString();
      }
      value.append(c == '\\' && at < text.length() ? unescaped(text.charAt(at++)) : c);
    }
    throw error("opens a quote that is never closed; remove or close it", "");
  }

  private static char unescaped(char c) {
    return switch (c) {
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      default -> c;
    };
  }

  /** See {@link RowErrors#of}. */
  DataException error(String cause, String detail) {
    return RowErrors.of(file, line, cause, detail);
  }
}
