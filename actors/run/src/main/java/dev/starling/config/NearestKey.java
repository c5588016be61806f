package dev.starling.config;

import java.util.ArrayList;
import java.util.List;

/**
 * Suggests the key that a mistyped key was meant to be, by the Dice coefficient of their character
 * bigrams: 2·shared/(bigrams of one + bigrams of the other) (Dice, "Measures of the amount of
 * ecologic association between species", Ecology 1945). Unlike edit distance, it tolerates a
 * missing or moved word: {@code learners} is near {@code run.learners}.
 */
public final class NearestKey {
  private NearestKey() {}

  /** Returns the most similar key in {@code known}, which must not be empty; the first on a tie. */
  public static String of(String typed, List<String> known) {
    String nearest = known.get(0);
    double nearestLikeness = -1;
    for (String key : known) {
      double likeness = likeness(typed, key);
      if (likeness > nearestLikeness) {
        nearest = key;
        nearestLikeness = likeness;
      }
    }
    return nearest;
  }

  /** Returns the Dice coefficient, from 0 (no shared bigram) to 1 (the same bigrams). */
  static double likeness(String one, String other) {
    List<String> pairs = pairs(one);
    List<String> left = pairs(other);
    int all = pairs.size() + left.size();
    int shared = 0;
    for (String pair : pairs) {
      shared += left.remove(pair) ? 1 : 0;
    }
    return all == 0 ? 0 : 2.0 * shared / all;
  }

  private static List<String> pairs(String text) {
    List<String> pairs = new ArrayList<>();
    for (int i = 0; i + 1 < text.length(); i++) {
      pairs.add(text.substring(i, i + 2));
    }
    return pairs;
  }
}
