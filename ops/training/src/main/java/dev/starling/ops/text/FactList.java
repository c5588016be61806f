package dev.starling.ops.text;

import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Facts for people: lines of text, grouped under short labels. {@link #text} renders them for a
 * terminal, and an HTML report as a table of two columns. The facts hold raw text, which only the
 * renderers escape. Not thread-safe.
 */
public final class FactList {
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  /**
   * @param label empty for a continuation of the previous line
   * @param isDetail whether the line is expert detail, omitted from the short summary
   */
  public record Line(String label, String text, boolean isDetail) {}

  private final List<Line> lines = new ArrayList<>();
  private String nextLabel = "";

  /** Begins a group of lines. The label is dropped if another topic follows before any line. */
  public void topic(String label) {
    nextLabel = label;
  }

  /** Begins a group of lines with this text. */
  public void put(String label, String text) {
    topic(label);
    append(text, false);
  }

  /** Adds a line to the current group. */
  public void add(String format, Object... values) {
    append(String.format(Locale.ROOT, format, values), false);
  }

  /** Adds the aligned rows of a table to the current group. */
  public void add(FactTable<?> table) {
    table.text().lines().forEach(row -> append(row, false));
  }

  /** Adds a line of expert detail to the current group. */
  void detail(String format, Object... values) {
    append(String.format(Locale.ROOT, format, values), true);
  }

  private void append(String text, boolean isDetail) {
    lines.add(new Line(nextLabel, text, isDetail));
    nextLabel = "";
  }

  public List<Line> lines() {
    return List.copyOf(lines);
  }

  /** Returns a copy without the lines of expert detail. */
  FactList withoutDetails() {
    FactList brief = new FactList();
    for (Line line : lines) {
      // A label moves to the first line of its group that is kept.
      if (!line.label().isEmpty()) {
        brief.topic(line.label());
      }
      if (!line.isDetail()) {
        brief.append(line.text(), false);
      }
    }
    return brief;
  }

  /** Renders the facts for a terminal, as newline-terminated lines. */
  public String text() {
    return lines.stream()
        .map(line -> printable("%-12s%s".formatted(line.label(), line.text())) + "\n")
        .collect(Collectors.joining());
  }

  /** Replaces the line breaks and the escape characters, with which a text could forge others. */
  public static String printable(String line) {
    return CONTROL.matcher(line).replaceAll("?");
  }

  /** Lists the counts above 0 with their labels: "2 over TCP, 1 over UDP". */
  static String listed(Map<String, Number> counts) {
    return counts.entrySet().stream()
        .filter(each -> each.getValue().longValue() > 0)
        .map(each -> count(each.getValue().longValue()) + " " + each.getKey())
        .collect(Collectors.joining(", "));
  }

  /** Formats an optional part of a sentence around a number; returns "" if that is null or NaN. */
  public static String clause(String format, Double value) {
    return value == null || value.isNaN() ? "" : format.formatted(compact(value));
  }

  /** Formats an optional part of a sentence, whose number has a fixed count of decimals. */
  public static String clause(String format, Double value, int decimals) {
    return value == null || value.isNaN() ? "" : format.formatted(fixed(value, decimals));
  }
}
