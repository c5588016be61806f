package dev.starling.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A list of columns as a user types it: names or one-based numbers, separated by commas. A name may
 * be quoted as in CSV, which a name with a comma needs only if its parts are columns too.
 */
public final class ColumnList {
  private static final Pattern ITEM =
      Pattern.compile("\\s*\"((?:[^\"]|\"\")*+)\"\\s*(?=,|\\z)|[^,]+");

  private ColumnList() {}

  /** Splits a list at the commas outside quotes. Unquoted items lose their outer spaces. */
  public static List<String> parse(String text) {
    return ITEM.matcher(text)
        .results()
        .map(ColumnList::item)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  private static String item(MatchResult match) {
    return match.group(1) == null ? match.group().strip() : match.group(1).replace("\"\"", "\"");
  }

  /** Returns the text from which {@link #parse} gets exactly these names. */
  public static String format(List<String> names) {
    return names.stream()
        .map(name -> needsQuotes(name) ? '"' + name.replace("\"", "\"\"") + '"' : name)
        .collect(Collectors.joining(","));
  }

  private static boolean needsQuotes(String name) {
    return name.contains(",") || name.startsWith("\"") || !name.equals(name.strip());
  }

  /**
   * Joins the consecutive items that are the parts of a name in a table's header, as {@code Weight}
   * and {@code kg} are of {@code Weight, kg}. Items that all name columns stay apart.
   */
  public static List<String> resolve(List<String> items, List<String> header) {
    List<String> names = new ArrayList<>(items);
    List<String> longestFirst =
        header.stream()
            .filter(ColumnList::needsQuotes)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    for (String name : longestFirst) {
      List<String> parts = parse(name);
      int first = Collections.indexOfSubList(names, parts);
      if (first >= 0 && !parts.stream().allMatch(part -> isColumn(part, header))) {
        names.subList(first, first + parts.size()).clear();
        names.add(first, name);
      }
    }
    return names;
  }

  private static boolean isColumn(String item, List<String> header) {
    return header.contains(item)
        || (item.matches("[1-9]\\d{0,8}") && Integer.parseInt(item) <= header.size());
  }
}
