package dev.starling.data.table.encoding;

import dev.starling.data.DataException;
import dev.starling.data.Target;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.format.ColumnNames;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * Label encoder: parses cells of the target column into class indices or regression targets.
 * Immutable.
 *
 * @param column the target column's name in messages
 * @param classes the class labels; empty for regression
 * @param texts every spelling of a label
 * @param classOf the class index of each spelling
 */
public record Labels(
    String file,
    String column,
    List<String> classes,
    CategoryIndex texts,
    int[] classOf,
    NumberText numbers) {
  /** Class index of a missing label. */
  public static final int NONE = -1;

  public static Labels ofNumbers(String file, String column, NumberText numbers) {
    return new Labels(file, column, List.of(), new CategoryIndex(0), new int[0], numbers);
  }

  /** Creates an encoder for a known target, whose classes are spelled exactly as their labels. */
  public static Labels known(String file, String column, Target target, NumberText numbers) {
    List<String> classes = target.classes();
    int[] classOf = new int[classes.size()];
    Arrays.setAll(classOf, i -> i);
    return new Labels(file, column, classes, CategoryIndex.of(classes), classOf, numbers);
  }

  /**
   * Returns the zero-based class or the regression target; NaN if the value is missing.
   *
   * @throws DataException if the cell is not a valid target
   */
  public double of(String text, long line) {
    if (classes.isEmpty()) {
      return NumberText.isMissingNumber(text) ? Double.NaN : number(text, line);
    }
    int index = texts.find(text);
    if (index >= 0) {
      return classOf[index] == NONE ? Double.NaN : classOf[index];
    }
    if (NumberText.isMissing(text)) {
      return Double.NaN;
    }
    return classOfOtherSpelling(text, line);
  }

  /**
   * Returns the target of each row.
   *
   * @param skipsMarkers whether a marker such as "-" is a missing target unless it is a class
   */
  public double[] of(Column cells, long[] lines, boolean skipsMarkers) {
    double[] entries =
        cells.perEntry(entry -> classes.isEmpty() ? cells.number(entry) : Double.NaN);
    double[] targets = new double[lines.length];
    for (int row = 0; row < lines.length; row++) {
      int entry = cells.codes()[row];
      if (Double.isNaN(entries[entry])) {
        String text = cells.text(entry);
        boolean isMarker = skipsMarkers && NumberText.isMissingNumber(text) && texts.find(text) < 0;
        entries[entry] = isMarker ? Double.NaN : of(text, lines[row]);
      }
      targets[row] = entries[entry];
    }
    return targets;
  }

  private double number(String text, long line) {
    double value = numbers.of(text);
    value = Double.isNaN(value) ? NumberText.parseBoolean(text) : value;
    if (Double.isNaN(value)) {
      throw new DataException(
              "%s: row %d, %s contains '%s'; expected a numeric regression target"
                  .formatted(file, line, column, text))
          .sharing("the target in row %d is not a number, which regression needs", line);
    }
    return value;
  }

  /** Returns the class of a label in another spelling, such as 1.0 or True for 1. */
  private double classOfOtherSpelling(String text, long line) {
    double value = numbers.of(text);
    int index = Double.isNaN(value) ? -1 : classes.indexOf(nameOf(value));
    index =
        index < 0
            ? Spelling.indicesOf(classes).getOrDefault(Spelling.of(text, value, false), -1)
            : index;
    // A model that was trained on Java 17 has other last digits in the name of so large a number.
    if (index < 0
        && Math.abs(value) >= 0x1p53
        && classes.stream().allMatch(NumberUtils::isParsable)) {
      index = classes.stream().map(Double::valueOf).toList().indexOf(value);
    }
    if (index < 0) {
      throw new DataException(
              "%s: row %d has the label '%s'; the classes are %s"
                  .formatted(file, line, text, ColumnNames.listed(classes)))
          .sharing(
              "the label in row %d is not one of the %d classes of the run", line, classes.size());
    }
    return index;
  }

  /** Returns the canonical spelling of a numeric label. */
  public static String nameOf(double label) {
    return BigDecimal.valueOf(label).stripTrailingZeros().toPlainString();
  }

  /** Returns the rows of each class, given those of each spelling in the survey. */
  public long[] counts(IntToLongFunction ofSpelling) {
    long[] counts = new long[classes.size()];
    for (int spelling = 0; spelling < classOf.length; spelling++) {
      if (classOf[spelling] != NONE) {
        counts[classOf[spelling]] += ofSpelling.applyAsLong(spelling);
      }
    }
    return counts;
  }
}
