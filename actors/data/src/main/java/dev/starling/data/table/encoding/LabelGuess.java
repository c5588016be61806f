package dev.starling.data.table.encoding;

import dev.starling.data.DataException;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TimeText;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Infers from a file's targets whether the task is classification or regression.
 *
 * <ul>
 *   <li>{@code task=classification} or {@code task=regression} overrides the inference;
 *   <li>{@code classes=K} declares integer labels from 0 to K−1, and any other label is an error;
 *   <li>otherwise text targets mean classification, as do integer targets with 2 to {@value
 *       TableSurvey#GUESSED_CLASSES_MAX} distinct values and at least two samples per value on
 *       average; anything else means regression.
 * </ul>
 *
 * The file is rejected if the inference could hinge on a bad cell: if a class has a single sample,
 * or if the targets would be classes except for one cell or up to {@value #STRAY_PERCENT} percent
 * of them.
 *
 * <p>Unless {@code classes} is given, classes are sorted by label, numeric labels by value.
 */
public final class LabelGuess {
  public static final Set<String> OPTIONS = new TreeSet<>(List.of("task", "classes"));

  private static final int STRAY_PERCENT = 1;

  /** From this magnitude on, different integers may parse to the same double. */
  private static final double LARGEST_EXACT = 1L << 53;

  private final String file;
  private final String column;
  private final NumberText numbers;
  private final boolean classification;
  private final boolean regression;
  private final int declaredClasses;
  private final boolean hasMarkers;

  /**
   * @param column the target column's name in messages
   * @param hasMarkers whether texts such as NA stand for missing values
   */
  public LabelGuess(
      String file, String column, SourceSpec spec, NumberText numbers, boolean hasMarkers) {
    this.hasMarkers = hasMarkers;
    this.file = file;
    this.column = column;
    this.numbers = numbers;
    String task = spec.option("task");
    if (!Set.of("", "classification", "regression").contains(task)) {
      throw spec.refused("task must be classification or regression, was '%s'".formatted(task));
    }
    this.declaredClasses = spec.whole("classes", 0, 2);
    this.regression = task.equals("regression");
    this.classification = task.equals("classification") || declaredClasses > 0;
    if (classification && regression) {
      throw spec.refused("classes cannot be given when task=regression");
    }
  }

  /**
   * @param texts the distinct non-missing values of the target column
   */
  public Labels of(CategoryIndex texts) {
    if (texts.size() == 0) {
      throw new DataException(
          file + ": " + column + " is empty; choose another target column with --target");
    }
    if (regression) {
      return Labels.ofNumbers(file, column, numbers);
    }
    double[] values = new double[texts.size()];
    Arrays.setAll(values, i -> numbers.of(texts.category(i)));
    if (declaredClasses > 0) {
      return declared(texts, values);
    }
    boolean textual = hasTextLabels(texts, values);
    if (!classification && !textual && !looksLikeClasses(texts, values)) {
      return Labels.ofNumbers(file, column, numbers);
    }
    if (!classification
        && texts.categories().stream().allMatch(TimeText::resemblesTime)
        && (texts.hasOverflowed() || 2L * values.length > texts.total())) {
      throw new DataException(
          "%s: %s holds dates, which cannot be the target; choose another column with --target"
              .formatted(file, column));
    }
    requireFew(texts);
    Labels labels = textual ? textClasses(texts) : wholeNumbers(texts, values);
    if (labels.classes().size() < 2) {
      throw new DataException(
          ("%s: %s is '%s' in every row, so there is nothing to learn; choose another target"
                  + " column with --target")
              .formatted(file, column, labels.classes().get(0)));
    }
    return labels;
  }

  /**
   * Returns whether the labels are text. Rejects a few text cells among many numbers as probable
   * typos.
   */
  private boolean hasTextLabels(CategoryIndex texts, double[] values) {
    long textCells = 0;
    int firstText = -1;
    boolean repeat = 2L * values.length <= texts.total();
    for (int i = 0; i < values.length; i++) {
      boolean isText =
          isCode(texts.category(i), values[i])
              || (repeat && NumberText.hasUnit(texts.category(i)))
              || (Double.isNaN(values[i]) && !isMissing(texts.category(i)));
      firstText = isText && firstText < 0 ? i : firstText;
      textCells += isText ? texts.count(i) : 0;
    }
    if (textCells > 0
        && !classification
        && isStray(textCells, texts.total())
        && values.length > 2) {
      throw new DataException(
          ("%s: row %d has the target '%s' where nearly all others are numbers; correct it, "
                  + "or use --task classification if it is a class")
              .formatted(file, texts.line(firstText), texts.category(firstText)));
    }
    return textCells > 0;
  }

  /** Returns whether the cell is a missing value in a numeric column. */
  private boolean isMissing(String cell) {
    return hasMarkers && NumberText.isMissingNumber(cell);
  }

  /**
   * Returns whether the digits are an identifier that parsing would alter, such as 007 or a very
   * long number.
   */
  private static boolean isCode(String text, double value) {
    boolean hasLeadingZero =
        text.length() > 1 && text.charAt(0) == '0' && Character.isDigit(text.charAt(1));
    return hasLeadingZero || Math.abs(value) >= LARGEST_EXACT;
  }

  private static boolean isStray(long some, long all) {
    return (some == 1 && all > 3) || 100 * some < STRAY_PERCENT * all;
  }

  private boolean looksLikeClasses(CategoryIndex texts, double[] values) {
    if (texts.hasOverflowed()) {
      return false;
    }
    Set<Double> whole = new TreeSet<>();
    long stray = 0;
    int firstStray = -1;
    for (int i = 0; i < values.length; i++) {
      if (values[i] == Math.rint(values[i])) {
        whole.add(values[i]);
      } else if (!isMissing(texts.category(i))) {
        stray += texts.count(i);
        firstStray = firstStray < 0 ? i : firstStray;
      }
    }
    int count = whole.size();
    long all = texts.total();
    if (count < 2 || count > TableSurvey.GUESSED_CLASSES_MAX || 2L * count > all - stray) {
      return false;
    }
    if (stray > 0 && isStray(stray, all)) {
      throw new DataException(
          ("%s: row %d has the target %s where nearly all others are one of %d integers; "
                  + "correct it, or use --task regression if the target is numeric")
              .formatted(file, texts.line(firstStray), texts.category(firstStray), count));
    }
    return stray == 0;
  }

  private void requireFew(CategoryIndex texts) {
    if (texts.hasOverflowed()) {
      throw new DataException(
          ("%s: %s has more than %,d distinct labels, the maximum number of classes; choose "
                  + "another target column with --target")
              .formatted(file, column, TableSurvey.CLASSES_MAX));
    }
  }

  private Labels declared(CategoryIndex texts, double[] values) {
    int[] classOf = new int[values.length];
    for (int i = 0; i < values.length; i++) {
      boolean isClass =
          values[i] == Math.rint(values[i]) && values[i] >= 0 && values[i] < declaredClasses;
      if (!isClass && !isMissing(texts.category(i))) {
        throw new DataException(
            "%s: row %d has the label %s; labels must be between 0 and %d"
                .formatted(file, texts.line(i), texts.category(i), declaredClasses - 1));
      }
      classOf[i] = isClass ? (int) values[i] : Labels.NONE;
    }
    return new Labels(
        file, column, Target.unnamed(declaredClasses).classes(), texts, classOf, numbers);
  }

  private Labels textClasses(CategoryIndex texts) {
    for (int i = 0; i < texts.size(); i++) {
      requireRepeated(texts, i, texts.count(i), "");
    }
    List<String> classes = texts.categories().stream().sorted().toList();
    int[] classOf = new int[texts.size()];
    Arrays.setAll(classOf, i -> Collections.binarySearch(classes, texts.category(i)));
    return new Labels(file, column, classes, texts, classOf, numbers);
  }

  private Labels wholeNumbers(CategoryIndex texts, double[] values) {
    TreeMap<Double, Long> counts = new TreeMap<>();
    for (int i = 0; i < values.length; i++) {
      if (!Double.isNaN(values[i])) {
        counts.merge(values[i], texts.count(i), Long::sum);
      }
    }
    for (int i = 0; i < values.length; i++) {
      requireRepeated(
          texts,
          i,
          counts.getOrDefault(values[i], 2L),
          " and --task regression if the target is numeric");
    }
    List<Double> ordered = List.copyOf(counts.keySet());
    int[] classOf = new int[values.length];
    Arrays.setAll(
        classOf,
        i -> Double.isNaN(values[i]) ? Labels.NONE : Collections.binarySearch(ordered, values[i]));
    List<String> classes = ordered.stream().map(Labels::nameOf).toList();
    return new Labels(file, column, classes, texts, classOf, numbers);
  }

  /** Rejects an inferred class with a single sample, which is more likely a typo than a class. */
  private void requireRepeated(CategoryIndex texts, int index, long count, String otherwise) {
    if (count == 1 && !classification) {
      throw new DataException(
          ("%s: row %d has the label '%s', which no other row has; correct it, or use --task"
                  + " classification if it is a class%s")
              .formatted(file, texts.line(index), texts.category(index), otherwise));
    }
  }
}
