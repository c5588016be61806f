package dev.starling.data;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.text.similarity.IntersectionResult;
import org.apache.commons.text.similarity.IntersectionSimilarity;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Suggests the known name closest to a mistyped one. */
public final class NearestName {
  private static final int MAX_LISTED = 5;

  private NearestName() {}

  /** Returns " (did you mean X?)", or "" if no known name is close. */
  public static String question(String typed, Collection<String> known) {
    String nearest = of(typed, known);
    return nearest.isEmpty() ? "" : " (did you mean " + nearest + "?)";
  }

  /** Returns the known name at the least edit distance, ignoring case, or "" if none is close. */
  public static String of(String typed, Collection<String> known) {
    String nearest = "";
    // A third of the letters may be wrong; beyond that a guess confuses more than it helps.
    int nearestDistance = Math.max(2, typed.length() / 3) + 1;
    for (String name : known) {
      int distance = distance(typed, name);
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
    return known.stream()
        .filter(name -> !name.isEmpty())
        .map(name -> Map.entry(name, distance(typed, name)))
        .sorted(Map.Entry.comparingByValue())
        .limit(MAX_LISTED)
        .map(entry -> "'" + entry.getKey() + "'")
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the known name with the largest Dice coefficient of character bigrams. Unlike edit
   * distance, that tolerates a missing or moved word: {@code learners} is near {@code
   * run.learners}.
   *
   * @param known must not be empty; the first wins a tie
   */
  public static String mostSimilar(String typed, Collection<String> known) {
    return Collections.max(known, Comparator.comparingDouble(name -> dice(typed, name)));
  }

  private static double dice(String one, String other) {
    IntersectionResult bigrams =
        new IntersectionSimilarity<>(NearestName::bigrams).apply(one, other);
    return 2.0 * bigrams.getIntersection() / Math.max(1, bigrams.getSizeA() + bigrams.getSizeB());
  }

  private static List<String> bigrams(CharSequence text) {
    return IntStream.range(1, text.length())
        .mapToObj(i -> text.subSequence(i - 1, i + 1).toString())
        .toList();
  }

  private static int distance(String one, String other) {
    return LevenshteinDistance.getDefaultInstance()
        .apply(one.toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT));
  }
}
