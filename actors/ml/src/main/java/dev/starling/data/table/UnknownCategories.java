package dev.starling.data.table;

import dev.starling.data.FeatureColumn;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the categories of one column that were not seen in training, for a warning. Used by one
 * thread.
 */
final class UnknownCategories {
  /** Maximum number of categories listed in the warning. */
  private static final int MOST_NAMED = 3;

  private final FeatureColumn column;
  private final Set<String> named = new LinkedHashSet<>();
  private boolean hasMore;
  private long rows;

  UnknownCategories(FeatureColumn column) {
    this.column = column;
  }

  void add(String word) {
    rows++;
    if (named.size() < MOST_NAMED) {
      named.add(word);
    } else {
      hasMore |= !named.contains(word);
    }
  }

  /** Returns one warning line, or none if all categories were known. */
  List<String> told() {
    List<String> lines = new ArrayList<>();
    if (rows > 0) {
      lines.add(
          "column '%s': %s %s%s, which the model has never seen and takes for no word at all; it knows %s"
              .formatted(
                  column.name(),
                  rows == 1 ? "1 row holds" : "%,d rows hold".formatted(rows),
                  quoted(List.copyOf(named)),
                  hasMore ? " and others" : "",
                  known()));
    }
    return lines;
  }

  private String known() {
    List<String> words =
        column.words().stream().filter(word -> !word.equals(FeatureColumn.GAP)).toList();
    return quoted(words.subList(0, Math.min(MOST_NAMED, words.size())))
        + (words.size() > MOST_NAMED ? " and others" : "");
  }

  private static String quoted(List<String> words) {
    return words.stream().map(word -> "'" + word + "'").collect(Collectors.joining(", "));
  }
}
