package dev.starling.data;

import java.util.Locale;

/** How to read a date such as 03/04/2024. Dates in all other notations are unambiguous. */
public enum DateOrder {
  /** Not known; such a date is not accepted. */
  AUTO,
  DAY_FIRST,
  MONTH_FIRST;

  /** Returns the name in options and in {@code model.json}, such as {@code day-first}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Reverses {@link #text}.
   *
   * @throws DataException if there is no such order
   */
  public static DateOrder parse(String text) {
    for (DateOrder order : values()) {
      if (order.text().equals(text)) {
        return order;
      }
    }
    throw new DataException(
        "dates must be auto, day-first or month-first, was '%s'".formatted(text));
  }
}
