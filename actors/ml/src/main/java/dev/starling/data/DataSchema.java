package dev.starling.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * All that training learnt of the data beside θ: which columns there are, how each becomes features
 * and what the target means. Taken from the training part; saved with the model, so that other data
 * are read as these were.
 *
 * @param columns in the order in which their features stand
 */
public record DataSchema(List<FeatureColumn> columns, Target target) {
  /** What readers call columns for which the data have no name. */
  private static final Pattern NUMBERED = Pattern.compile("((column|feature|pixel) )?\\d+");

  public DataSchema {
    Objects.requireNonNull(target, "target");
    columns = List.copyOf(columns);
    if (columns.isEmpty()) {
      throw new IllegalArgumentException("data need at least one column beside their target");
    }
  }

  /**
   * Of data that are numbers and nothing else, such as pixels.
   *
   * @param name what one of them is called; its number, from 1, follows
   */
  public static DataSchema ofNumbers(String name, int features, Scale scale, Target target) {
    return new DataSchema(
        IntStream.rangeClosed(1, features)
            .mapToObj(i -> FeatureColumn.ofNumbers(name + " " + i, scale.mean(), scale))
            .toList(),
        target);
  }

  /** Whether columns have names of their own; else they are numbered, as pixels are. */
  public boolean isNamed() {
    return !columns.stream().allMatch(column -> NUMBERED.matcher(column.name()).matches());
  }

  /** The scales of all features, in their order. */
  public List<Scale> scales() {
    return columns.stream().flatMap(column -> column.scales().stream()).toList();
  }

  /** The same columns at other scales, one for each feature. */
  public DataSchema scaled(List<Scale> scales, Scale ofTarget) {
    List<FeatureColumn> scaled = new ArrayList<>();
    int first = 0;
    for (FeatureColumn column : columns) {
      int end = first + column.features();
      scaled.add(
          new FeatureColumn(
              column.name(), column.words(), column.filling(), scales.subList(first, end)));
      first = end;
    }
    return new DataSchema(scaled, new Target(target.name(), target.classes(), ofTarget));
  }

  /** The same columns of numbers with other fillings, of which there is one for each feature. */
  public DataSchema filled(double[] fillings) {
    List<FeatureColumn> filled = new ArrayList<>();
    int at = 0;
    for (FeatureColumn column : columns) {
      double filling = column.holdsWords() ? 0 : fillings[at];
      filled.add(new FeatureColumn(column.name(), column.words(), filling, column.scales()));
      at += column.features();
    }
    return new DataSchema(filled, target);
  }

  /** Numbers that a model takes in. */
  public int features() {
    return columns.stream().mapToInt(FeatureColumn::features).sum();
  }
}
