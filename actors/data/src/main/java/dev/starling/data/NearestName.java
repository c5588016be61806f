package dev.starling.data;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Suggests the known name closest to a mistyped one, by edit distance (Levenshtein, 1966). */
public final class NearestName {
  private static final int MAX_LISTED = 5;

  private NearestName() {}

  /** Returns " (did you mean X?)", or "" if no known name is close. */
  public static String question(String typed, Collection<String> known) {
    String nearest = of(typed, known);
    return nearest.isEmpty() ? "" : " (did you mean " + nearest + "?)";
  }

  /** Returns the closest known name, ignoring case, or "" if none is close. */
  public static String of(String typed, Collection<String> known) {
    String nearest = "";
    // A third of the letters may be wrong; beyond that a guess confuses more than it helps.
    int nearestDistance = Math.max(2, typed.length() / 3) + 1;
    for (String name : known) {
      int distance = distance(typed.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
      boolean keepsALetter = distance < Math.max(typed.length(), name.length());
      if (distance < nearestDistance && keepsALetter) {
        nearest = name;
        nearestDistance = distance;
      }
    }
    return nearest;
  }

  /** Lists the closest known names in quotes, however far they are, ignoring case. */
  public static String listed(String typed, Collection<String> known) {
    String lowerCase = typed.toLowerCase(Locale.ROOT);
    return known.stream()
        .filter(name -> !name.isEmpty())
        .map(name -> Map.entry(name, distance(lowerCase, name.toLowerCase(Locale.ROOT))))
        .sorted(Map.Entry.comparingByValue())
        .limit(MAX_LISTED)
        .map(entry -> "'" + entry.getKey() + "'")
        .collect(Collectors.joining(", "));
  }

  /** Returns the minimum number of insertions, deletions and substitutions between the names. */
  static int distance(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j <= to.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int substituted = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(substituted, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[to.length()];
  }
}
