package dev.starling.data.text;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The one spelling of a value that files store in several types: 7 for 7.0, and 1 for True. */
public final class Spelling {
  /** The null of Hive, MySQL and PostgreSQL. */
  public static final String HIVE_NULL = "\\N";

  /** Leaves out codes such as 007 and 2E5. */
  private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)([.,]\\d+(E-?\\d+)?)?");

  private static final NumberText POINT = new NumberText(false);

  private Spelling() {}

  /**
   * Returns the spelling of a number or boolean; null for any other cell.
   *
   * @param isTyped whether the file declares a number. In a text, 3.10 may be a version other than
   *     3.1.
   */
  public static String of(String cell, double number, boolean isTyped) {
    if (Math.abs(number) < 0x1p53
        && (isTyped || number == Math.rint(number))
        && NUMBER.matcher(cell).matches()) {
      return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
    double flag = NumberText.parseBoolean(cell);
    return Double.isNaN(flag) ? null : Integer.toString((int) flag);
  }

  /** Returns the index of each category by its spelling; −1 where several have the same. */
  public static Map<String, Integer> indicesOf(List<String> categories) {
    Map<String, Integer> indices = new HashMap<>();
    for (int i = 0; i < categories.size(); i++) {
      String name = categories.get(i);
      String spelling = name.equals(HIVE_NULL) ? "" : of(name, POINT.of(name), true);
      if (spelling != null) {
        indices.merge(spelling, i, (one, other) -> -1);
      }
    }
    return indices;
  }
}
