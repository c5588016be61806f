package dev.starling.data;

import java.util.List;
import java.util.Objects;

/**
 * One column of a table as a model sees it: one feature where it holds numbers, or one for each of
 * its words, which is 1 where the cell holds that word and 0 elsewhere. Every feature is scaled.
 *
 * @param name as the table has it, or "column 3"
 * @param words in the order of their features; empty for a column of numbers. {@link #GAP} stands
 *     for cells that are empty, where training knew some. A word that is not among them is 0 in all
 *     features.
 * @param filling what stands for a gap among numbers, in the unit of the column; of no use to words
 * @param scales of its features, in their order
 */
public record FeatureColumn(String name, List<String> words, double filling, List<Scale> scales) {
  /** The word of cells that hold none. */
  public static final String GAP = "";

  public FeatureColumn {
    Objects.requireNonNull(name, "name");
    words = List.copyOf(words);
    scales = List.copyOf(scales);
    int wanted = words.isEmpty() ? 1 : words.size();
    if (scales.size() != wanted) {
      throw new IllegalArgumentException(
          "column '" + name + "' has " + wanted + " features and " + scales.size() + " scales");
    }
  }

  /** A column of numbers. */
  public static FeatureColumn ofNumbers(String name, double filling, Scale scale) {
    return new FeatureColumn(name, List.of(), filling, List.of(scale));
  }

  /** How many features it becomes. */
  public int features() {
    return scales.size();
  }

  public boolean holdsWords() {
    return !words.isEmpty();
  }
}
