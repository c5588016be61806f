package dev.starling.data.table.format;

import java.io.Reader;

/** The ways in which delimited text uses quotes. */
enum Quoting {
  RFC_4180,
  /** See {@link BackslashQuotes}. */
  SPARK,
  /** See {@link HiveQuotes}. */
  HIVE;

  /** Returns a text with the quotes of RFC 4180. */
  Reader converted(Reader text) {
    return switch (this) {
      case RFC_4180 -> text;
      case SPARK -> new BackslashQuotes(text);
      case HIVE -> new HiveQuotes(text);
    };
  }
}
