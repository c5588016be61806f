package dev.starling.data;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * What a model tells: one of several classes, or a number.
 *
 * @param name of its column, or "" where it has none
 * @param classes what the classes are called, in the order in which models count them; empty for a
 *     number
 * @param scale at which models see the number; {@link Scale#NONE} for classes
 */
public record Target(String name, List<String> classes, Scale scale) {
  public Target {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(scale, "scale");
    classes = List.copyOf(classes);
    if (classes.size() == 1) {
      throw new IllegalArgumentException(
          "one class alone, '" + classes.get(0) + "', tells nothing");
    }
  }

  public static Target ofClasses(String name, List<String> classes) {
    return new Target(name, classes, Scale.NONE);
  }

  public static Target ofNumber(String name, Scale scale) {
    return new Target(name, List.of(), scale);
  }

  /** Classes that are called by their numbers, from 0; a number to tell where there are none. */
  public static Target unnamed(int classes) {
    return classes == 0
        ? ofNumber("", Scale.NONE)
        : ofClasses("", IntStream.range(0, classes).mapToObj(Integer::toString).toList());
  }

  public boolean isNumber() {
    return classes.isEmpty();
  }
}
