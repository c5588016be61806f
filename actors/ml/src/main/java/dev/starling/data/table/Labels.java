package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.text.NumberText;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;

/**
 * Reads what the cells of the target column say: the class by its name, or the number. Used by one
 * thread.
 */
final class Labels {
  /** Stands for the class of a cell that holds nothing. */
  static final int NONE = -1;

  private static final int TOLD_MAX = 20;

  private final String file;
  private final String column;
  private final List<String> classes;
  private final NumberText numbers;

  /** Every way in which a class is written, and which class that is. */
  private final CategoryIndex texts;

  private final int[] classOf;

  /**
   * @param column what it is called in messages
   * @param classes empty when the target is a number
   * @param texts cells that stand for a class
   * @param classOf the class of each
   */
  Labels(
      String file,
      String column,
      List<String> classes,
      CategoryIndex texts,
      int[] classOf,
      NumberText numbers) {
    this.file = file;
    this.column = column;
    this.classes = List.copyOf(classes);
    this.texts = texts;
    this.classOf = classOf;
    this.numbers = numbers;
  }

  static Labels ofNumbers(String file, String column, NumberText numbers) {
    return new Labels(file, column, List.of(), new CategoryIndex(0), new int[0], numbers);
  }

  /** Of classes that are known, written as they are called. */
  static Labels known(String file, String column, List<String> classes, NumberText numbers) {
    int[] classOf = new int[classes.size()];
    Arrays.setAll(classOf, i -> i);
    return new Labels(file, column, classes, CategoryIndex.of(classes), classOf, numbers);
  }

  List<String> classes() {
    return classes;
  }

  /**
   * The class, counted from 0, or the number; NaN when the cell holds nothing.
   *
   * @throws DataException when it holds something else
   */
  double of(char[] text, int from, int to, long line) {
    if (classes.isEmpty()) {
      return NumberText.isMissingNumber(text, from, to) ? Double.NaN : number(text, from, to, line);
    }
    int index = texts.find(text, from, to);
    if (index >= 0) {
      return classOf[index] == NONE ? Double.NaN : classOf[index];
    }
    if (NumberText.isMissing(text, from, to)) {
      return Double.NaN;
    }
    return otherwiseWritten(text, from, to, line);
  }

  /** How many of the cells that were counted hold no target. */
  long missing(ColumnSurvey cells) {
    long missing = cells.emptyCells();
    if (classes.isEmpty()) {
      return missing + cells.missingNumbers();
    }
    for (int i = 0; i < classOf.length; i++) {
      missing += classOf[i] == NONE ? cells.texts().count(i) : 0;
    }
    return missing;
  }

  private double number(char[] text, int from, int to, long line) {
    double value = numbers.of(text, from, to);
    value = Double.isNaN(value) ? NumberText.truth(text, from, to) : value;
    if (Double.isNaN(value)) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d, %s holds '%s' where a number to predict is needed"
                  .formatted(file, line, column, new String(text, from, to - from))),
          "the target in row %d is not a number, which regression needs",
          line);
    }
    return value;
  }

  /** The class of a number that is written in another way: 1.0 for 1. */
  private double otherwiseWritten(char[] text, int from, int to, long line) {
    double value = numbers.of(text, from, to);
    int index = Double.isNaN(value) ? -1 : classes.indexOf(nameOf(value));
    if (index < 0) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d has the label '%s'; the classes are %s"
                  .formatted(file, line, new String(text, from, to - from), told())),
          "the label in row %d is not one of the %d classes of the run",
          line,
          classes.size());
    }
    return index;
  }

  private String told() {
    return String.join(", ", classes.subList(0, Math.min(classes.size(), TOLD_MAX)))
        + (classes.size() > TOLD_MAX ? " and so on" : "");
  }

  /** What a class is called whose label is a number. */
  static String nameOf(double label) {
    return BigDecimal.valueOf(label).stripTrailingZeros().toPlainString();
  }
}
