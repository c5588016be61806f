package dev.starling.topology;

import dev.starling.check.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The positions of source, target and weight in an edge file, as its header names them. Columns
 * with unknown names take the remaining roles in that order.
 *
 * @param places the zero-based columns of source, target and, if there is one, weight
 * @param count the number of columns
 * @param time the column at whose second or round an edge begins; −1 for a static graph
 * @param until the column at which it ends; −1 if there is none
 * @param hasRounds whether those two count rounds, and not seconds
 */
record EdgeColumns(List<Integer> places, int count, int time, int until, boolean hasRounds) {
  private static final Pattern TIME = Pattern.compile("time|timestamp|seconds|round");
  private static final Pattern UNTIL = Pattern.compile("until");
  private static final List<Pattern> ROLES =
      List.of(
          Pattern.compile("(source|src|from|sender|origin|start)_?(node|learner)?_?(id)?"),
          Pattern.compile(
              "(target|tgt|dst|dest|destination|to|receiver|end)_?(node|learner)?_?(id)?"),
          Pattern.compile("(edge_?)?weights?|w|value|strength"));

  /** Columns that graph tools add and that are no weight; "" is the row index of pandas. */
  private static final Pattern IGNORED =
      Pattern.compile("|(edge_?)?id|edge|index|key|type|label|year");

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
    int time = only(TIME, names);
    int until = only(UNTIL, names);
    Check.argument(time >= 0 || until < 0, "the column until needs a column time or round");
    return new EdgeColumns(places, names.size(), time, until, names.contains("round"));
  }

  private static int only(Pattern name, List<String> names) {
    List<String> found = names.stream().filter(name.asMatchPredicate()).toList();
    Check.argument(found.size() < 2, "the header has the columns %s; keep one of them", found);
    return found.isEmpty() ? -1 : names.indexOf(found.getFirst());
  }

  /** Returns whether the words of a comment are column names, as in {@code # target source}. */
  static boolean areNames(List<String> words) {
    List<String> names = words.stream().map(word -> word.toLowerCase(Locale.ROOT)).toList();
    return names.stream().allMatch(EdgeColumns::isKnown)
        && ROLES.subList(0, 2).stream()
            .allMatch(role -> names.stream().anyMatch(role.asMatchPredicate()));
  }

  private static boolean isKnown(String name) {
    return Stream.concat(Stream.of(IGNORED, TIME, UNTIL), ROLES.stream())
        .anyMatch(role -> role.matcher(name).matches());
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
