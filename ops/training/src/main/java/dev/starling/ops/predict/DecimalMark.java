package dev.starling.ops.predict;

/** What parts a number from its decimals in a table, and so what can part its columns. */
public enum DecimalMark {
  POINT(','),
  /** As spreadsheets of half of Europe have it. */
  COMMA(';');

  private final char separator;

  DecimalMark(char separator) {
    this.separator = separator;
  }

  char separator() {
    return separator;
  }

  /** A number that has a decimal point, if any. */
  String number(String plain) {
    return this == COMMA ? plain.replace('.', ',') : plain;
  }
}
