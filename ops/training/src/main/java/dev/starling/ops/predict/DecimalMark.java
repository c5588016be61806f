package dev.starling.ops.predict;

/** The decimal separator of CSV output, which also determines the column delimiter. */
public enum DecimalMark {
  POINT(','),
  /** Decimal comma with semicolon delimiters, as spreadsheets use in much of Europe. */
  COMMA(';');

  private final char separator;

  DecimalMark(char separator) {
    this.separator = separator;
  }

  char separator() {
    return separator;
  }

  /** Converts a number written with a decimal point to this separator. */
  String number(String plain) {
    return this == COMMA ? plain.replace('.', ',') : plain;
  }
}
