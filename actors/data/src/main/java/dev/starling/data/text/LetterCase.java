package dev.starling.data.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells which categories are one, spelt in different letter case. Stateless. */
public final class LetterCase {
  /** Has three letters in a row, in lower case, in capitals or with a capital initial. */
  private static final Pattern WORD =
      Pattern.compile("(?<!\\p{L})(\\p{L}\\p{Ll}{2}|\\p{Lu}{3}(?!\\p{Ll}))");

  private LetterCase() {}

  /** Returns the same text for all spellings. The way through capitals equates ß and SS. */
  public static String folded(String text) {
    return text.toUpperCase(Locale.ROOT).toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the spellings of each category that has several, the most frequent first.
   *
   * @param rows the rows of each spelling, in a fixed order
   */
  public static Collection<List<String>> variants(Map<String, Long> rows) {
    Map<String, List<String>> all =
        rows.keySet().stream()
            .filter(text -> !NumberText.isMissing(text))
            .sorted(Comparator.comparing(rows::get, Comparator.reverseOrder()))
            .collect(Collectors.groupingBy(LetterCase::folded));
    all.values().removeIf(spellings -> spellings.size() == 1);
    return all.values();
  }

  /**
   * Returns whether case distinguishes a column's codes, as in AA, Aa and aa: most {@link
   * #variants} are no words, and their less frequent spellings have a fifth of their rows, too many
   * for slips.
   */
  public static boolean separatesCodes(Collection<List<String>> variants, Map<String, Long> rows) {
    long words =
        variants.stream().filter(each -> each.stream().allMatch(WORD.asPredicate())).count();
    long all = variants.stream().flatMap(List::stream).mapToLong(rows::get).sum();
    long usual = variants.stream().mapToLong(each -> rows.get(each.get(0))).sum();
    return 2 * words < variants.size() && 5 * (all - usual) >= all;
  }
}
