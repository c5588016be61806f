package dev.starling.api;

import dev.starling.check.Check;
import dev.starling.data.text.NumberText;
import java.math.BigDecimal;
import java.util.List;

/**
 * Validates class labels: rejects those that a CSV round trip would change or parse as missing
 * values.
 */
final class ClassNames {
  private ClassNames() {}

  /**
   * Checks that every label survives the CSV round trip unchanged.
   *
   * @throws IllegalArgumentException naming the first sample with an invalid label
   */
  static void requirePlain(List<String> classes) {
    boolean areNumbers = classes.stream().anyMatch(name -> plain(name) != null);
    for (int row = 0; row < classes.size(); row++) {
      String name = classes.get(row);
      Check.argument(name != null && !name.isBlank(), "sample %s has no class", row);
      if (!name.strip().equals(name)) {
        throw refused(row, name, "has leading or trailing whitespace");
      }
      if (areNumbers ? NumberText.isMissingNumber(name) : NumberText.isMissing(name)) {
        throw refused(row, name, "denotes a missing value in tables: choose another name");
      }
      String plain = plain(name);
      if (plain != null && !plain.equals(name)) {
        throw refused(row, name, "is the number " + plain + ": use that spelling");
      }
    }
  }

  private static IllegalArgumentException refused(int row, String name, String why) {
    return new IllegalArgumentException("the class '" + name + "' of sample " + row + " " + why);
  }

  /** Returns the canonical decimal form of {@code name}, or null if it is not a number. */
  private static String plain(String name) {
    try {
      return name == null ? null : new BigDecimal(name).stripTrailingZeros().toPlainString();
    } catch (NumberFormatException notANumber) {
      return null;
    }
  }
}
