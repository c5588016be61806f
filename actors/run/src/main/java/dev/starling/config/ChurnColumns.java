package dev.starling.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The positions of time, learner and event in a churn trace, as its header names them. Columns with
 * unknown names take the remaining roles in that order.
 *
 * @param secondsPerUnit the unit of the time column, which its name may give
 */
record ChurnColumns(int time, int learner, int event, double secondsPerUnit) {
  static final int COUNT = 3;
  static final ChurnColumns DEFAULT = new ChurnColumns(0, 1, 2, 1);

  private static final Pattern MILLISECONDS = word("ms|millis|milliseconds?");
  private static final Pattern MINUTES = word("mins?|minutes?");
  private static final Pattern HOURS = word("h|hours?");
  private static final Pattern TIME =
      word(
          "t|s|secs?|seconds?|time|timestamp|at|when|ms|millis|milliseconds?|mins?|minutes?|h|hours?");
  private static final Pattern EVENT = word("event|action|kind|type|what|state|status");
  private static final Pattern LEARNER = word("learner|node|client|peer|worker|device|rank|id");

  /** Matches a name that contains one of {@code words}, as time_ms contains ms. */
  private static Pattern word(String words) {
    return Pattern.compile("(?<!\\p{L})(" + words + ")(?!\\p{L})");
  }

  /**
   * @throws IllegalArgumentException unless there are three columns with different roles
   */
  static ChurnColumns of(List<String> header) {
    List<String> names =
        header.stream()
            .map(name -> name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " ").toLowerCase(Locale.ROOT))
            .toList();
    int[] places = {-1, -1, -1};
    List<Integer> unknown = new ArrayList<>();
    boolean isClear = names.size() == COUNT;
    for (int column = 0; column < names.size(); column++) {
      int role = roleOf(names.get(column));
      if (role < 0) {
        unknown.add(column);
      } else {
        isClear &= places[role] < 0;
        places[role] = column;
      }
    }
    if (!isClear) {
      throw new IllegalArgumentException(
          "the header must name seconds, learner and event, in any order, was '%s'"
              .formatted(String.join(",", header)));
    }
    for (int role = 0; role < COUNT; role++) {
      places[role] = places[role] < 0 ? unknown.removeFirst() : places[role];
    }
    return new ChurnColumns(places[0], places[1], places[2], unitOf(names.get(places[0])));
  }

  /** Returns the default position of the column with this name; −1 if the name is unknown. */
  private static int roleOf(String name) {
    if (TIME.matcher(name).find()) {
      return DEFAULT.time;
    }
    if (EVENT.matcher(name).find()) {
      return DEFAULT.event;
    }
    return LEARNER.matcher(name).find() ? DEFAULT.learner : -1;
  }

  private static double unitOf(String name) {
    if (MILLISECONDS.matcher(name).find()) {
      return 1e-3;
    }
    if (MINUTES.matcher(name).find()) {
      return 60;
    }
    return HOURS.matcher(name).find() ? 3_600 : 1;
  }
}
