package dev.starling.config;

import dev.starling.check.Check;
import java.util.BitSet;
import java.util.regex.Pattern;

/** Parses lists of learner ids and ranges, such as {@code 0-7,12}. Stateless. */
public final class LearnerRanges {
  private static final Pattern RANGES = Pattern.compile("\\d+(-\\d+)?(,\\d+(-\\d+)?)*");

  private LearnerRanges() {}

  /**
   * Returns the learners that {@code text} lists.
   *
   * @param learners n; every id must be below it
   * @throws IllegalArgumentException if an id is out of range, or the text is empty or malformed
   */
  public static BitSet parse(String text, int learners) {
    Check.argument(RANGES.matcher(text).matches(), "list learners like 0-7,12, was '%s'", text);
    BitSet named = new BitSet(learners);
    for (String range : text.split(",", -1)) {
      String[] ends = range.split("-", 2);
      int first = learner(ends[0], learners);
      int last = learner(ends[ends.length - 1], learners);
      Check.argument(last >= first, "a range of learners must be ascending, was '%s'", range);
      named.set(first, last + 1);
    }
    return named;
  }

  /** Parses a single learner id. */
  static int learner(String text, int learners) {
    try {
      int learner = Integer.parseInt(text);
      if (learner >= 0 && learner < learners) {
        return learner;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("a learner is a whole number, was '" + text + "'", e);
    }
    throw new IllegalArgumentException(
        "there is no learner " + text + ": they are 0 to " + (learners - 1));
  }
}
