package dev.starling.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The positions of source, target and weight in an edge file, as its header names them. Columns
 * with unknown names take the remaining roles in that order.
 *
 * @param places the zero-based columns of source, target and, if there is one, weight
 * @param count the number of columns
 */
record EdgeColumns(List<Integer> places, int count) {
  private static final List<Pattern> ROLES =
      List.of(
          Pattern.compile("(source|src|from|sender|origin|start)_?(node|learner)?_?(id)?"),
          Pattern.compile(
              "(target|tgt|dst|dest|destination|to|receiver|end)_?(node|learner)?_?(id)?"),
          Pattern.compile("(edge_?)?weights?|w|value|strength"));

  /** Columns that graph tools add and that are no weight; "" is the row index of pandas. */
  private static final Pattern IGNORED =
      Pattern.compile("|(edge_?)?id|edge|index|key|type|label|time|timestamp|year");

  /**
   * @throws IllegalArgumentException if the names leave source or target open
   */
  static EdgeColumns of(List<String> header) {
    List<String> names = header.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    List<Integer> unknown = new ArrayList<>();
    for (int column = 0; column < names.size(); column++) {
      if (!isKnown(names.get(column))) {
        unknown.add(column);
      }
    }
    List<Integer> places = new ArrayList<>();
    for (Pattern role : ROLES) {
      int named =
          IntStream.range(0, names.size())
              .filter(column -> role.matcher(names.get(column)).matches())
              .findFirst()
              .orElse(-1);
      if (named >= 0) {
        places.add(named);
      } else if (!unknown.isEmpty() && places.size() + unknown.size() <= ROLES.size()) {
        places.add(unknown.removeFirst());
      } else if (places.size() < 2) {
        throw new IllegalArgumentException(
            "the header does not tell which columns hold the learners; call them source and target");
      }
    }
    return new EdgeColumns(places, names.size());
  }

  /** Returns whether the words of a comment are column names, as in {@code # target source}. */
  static boolean areNames(List<String> words) {
    List<String> names = words.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
    return names.stream().allMatch(EdgeColumns::isKnown)
        && ROLES.subList(0, 2).stream()
            .allMatch(role -> names.stream().anyMatch(role.asMatchPredicate()));
  }

  private static boolean isKnown(String name) {
    return IGNORED.matcher(name).matches()
        || ROLES.stream().anyMatch(role -> role.matcher(name).matches());
  }

  /** Returns whether the columns are source, target and perhaps weight, as without a header. */
  boolean isDefault() {
    return places.equals(IntStream.range(0, count).boxed().toList());
  }

  /** Returns the source, target and perhaps weight among a line's fields. */
  List<String> select(List<String> fields) {
    if (fields.size() != count) {
      throw new IllegalArgumentException(
          "it has %d values, but the header names %d columns".formatted(fields.size(), count));
    }
    return places.stream().map(fields::get).toList();
  }
}
