package dev.starling.topology;

import dev.starling.check.Check;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of an edge-list file: two learners and an optional weight, optionally quoted, and
 * separated by spaces, tabs, commas or semicolons. The weight is a third number or a networkx
 * attribute: {@code 0 1 {'weight': 0.5}}. Comments start with #, or with % at the beginning of a
 * line.
 */
record EdgeLine(String text, List<String> words, boolean hasAttribute) {
  private static final Pattern LINE = Pattern.compile("([^{#]*)(?:\\{(.*)\\})?.*", Pattern.DOTALL);
  private static final Pattern WEIGHT = Pattern.compile("['\"]weight['\"]\\s*:\\s*([^,}\\s]+)");
  private static final Pattern BETWEEN = Pattern.compile("[\\s,;\"']+");

  private static final Pattern QUOTED_DECIMAL = Pattern.compile("\"(\\d+),(\\d+)\"");
  private static final Pattern DECIMAL_CELL =
      Pattern.compile("(?<=^|[;\\t])(\\d+),(\\d+)(?=[;\\t]|\\s*$)");

  /** A spreadsheet writes a decimal comma in quotes, or between semicolons or tabs. */
  private static String withDecimalPoints(String line) {
    String unquoted = QUOTED_DECIMAL.matcher(line).replaceAll("$1.$2");
    return unquoted.split("[;\t]", -1).length < 3
        ? unquoted
        : DECIMAL_CELL.matcher(unquoted).replaceAll("$1.$2");
  }

  static EdgeLine of(String line) {
    Matcher parts = LINE.matcher(line.strip().startsWith("%") ? "" : withDecimalPoints(line));
    Check.argument(parts.matches(), "an edge is a line of text");
    Matcher weight = WEIGHT.matcher(parts.group(2) == null ? "" : parts.group(2));
    Stream<String> attribute = weight.find() ? Stream.of(weight.group(1)) : Stream.of();
    return new EdgeLine(
        parts.group(1).replaceAll("^ +| +$", ""),
        Stream.concat(BETWEEN.splitAsStream(parts.group(1)), attribute)
            .filter(word -> !word.isEmpty())
            .toList(),
        parts.group(2) != null);
  }

  boolean isEmpty() {
    return words.isEmpty();
  }

  /** Returns whether the line is a header: two or more fields that all start with a letter. */
  boolean isHeader() {
    return words.size() > 1 && words.stream().allMatch(word -> Character.isLetter(word.charAt(0)));
  }

  /** Returns the names in a header, with "" for an unnamed first column. */
  List<String> names() {
    return text.matches("(\"\")?[,;].*")
        ? Stream.concat(Stream.of(""), words.stream()).toList()
        : words;
  }

  /** Returns the number that stands alone in this line, or −1. */
  int count() {
    return words.size() == 1 && words.get(0).matches("\\d{1,9}")
        ? Integer.parseInt(words.get(0))
        : -1;
  }

  /** Returns this line with its fields in the order source, target, weight. */
  EdgeLine ordered(EdgeColumns columns) {
    // A networkx attribute may add a weight that the header does not name.
    if (columns.isDefault() && (words.size() <= columns.count() || hasAttribute)) {
      return this;
    }
    return new EdgeLine(text, columns.select(fields(columns)), false);
  }

  /** Returns the cells, empty ones included, if the line has as many as the header. */
  List<String> fields(EdgeColumns columns) {
    List<String> fields =
        words.size() == columns.count()
            ? words
            : Arrays.stream(text.replace("\"", "").split("[,;\t]", -1)).map(String::strip).toList();
    return fields.size() > 1 ? fields : words;
  }

  /**
   * Parses and validates one endpoint of the edge.
   *
   * @param index 0 or 1
   * @param learners n
   */
  int learner(int index, int learners) {
    if (words.size() < 2 || words.size() > 3) {
      throw new IllegalArgumentException(
          "an edge is two learner numbers \"i j\" and perhaps a weight, found \"" + text + "\"");
    }
    int learner;
    try {
      // pandas writes a column with empty cells as floats.
      learner = Integer.parseInt(words.get(index).replaceFirst("\\.0$", ""));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("\"" + words.get(index) + "\" is not a learner number", e);
    }
    if (learner < 0 || learner >= learners) {
      throw new IllegalArgumentException(
          "learner " + learner + " does not exist; they go from 0 to " + (learners - 1));
    }
    if (index == 1 && learner == learner(0, learners)) {
      throw new IllegalArgumentException("learner " + learner + " cannot be its own neighbour");
    }
    return learner;
  }

  /** Returns the edge's weight; 1 by default. */
  double weight() {
    if (words.size() == 2) {
      return 1;
    }
    double weight = Double.NaN;
    try {
      weight = Double.parseDouble(words.get(2));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("\"" + words.get(2) + "\" is no weight", e);
    }
    if (!(weight > 0 && weight < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("a weight is above 0, was " + words.get(2));
    }
    return weight;
  }
}
