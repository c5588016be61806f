package dev.starling.data;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The prediction target: a class (classification) or a number (regression).
 *
 * @param name the target column's name, or "" if it has none
 * @param classes the class labels in index order; empty for regression
 * @param scale the scaling of a regression target; {@link Scale#NONE} for classification
 */
public record Target(String name, List<String> classes, Scale scale) {
  /** Stands for a task that only the user's loss can score. Each row has the constant target 0. */
  public static final Target CUSTOM = ofNumber("custom task", new Scale(0, 0));

  public Target {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(scale, "scale");
    classes = List.copyOf(classes);
    if (classes.size() == 1) {
      throw new IllegalArgumentException(
          "classification needs at least 2 classes, found only '" + classes.get(0) + "'");
    }
  }

  public static Target ofClasses(String name, List<String> classes) {
    return new Target(name, classes, Scale.NONE);
  }

  public static Target ofNumber(String name, Scale scale) {
    return new Target(name, List.of(), scale);
  }

  /**
   * Returns a target whose labels are the class indices from 0, or a regression target if {@code
   * classes} is 0.
   */
  public static Target unnamed(int classes) {
    return classes == 0
        ? ofNumber("", Scale.NONE)
        : ofClasses("", IntStream.range(0, classes).mapToObj(Integer::toString).toList());
  }

  public boolean isNumber() {
    return classes.isEmpty();
  }

  public boolean isCustom() {
    return equals(CUSTOM);
  }
}
