package dev.starling.ops.text;

import dev.starling.summary.LaggingLearner;
import dev.starling.summary.LatenessMillis;
import dev.starling.summary.LearnerNames;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The lines of a two-column summary table, each with a label and a sentence. Not thread-safe. */
public final class SummaryLines {
  private static final String UNKNOWN = "unknown";

  private final List<Line> all = new ArrayList<>();

  /**
   * One line of the table.
   *
   * @param name the label; empty for a continuation of the previous line
   * @param isDetail whether the line is expert detail, omitted from the short summary
   */
  public record Line(String name, String text, boolean isDetail) {}

  SummaryLines() {}

  void add(String name, String format, Object... values) {
    all.add(new Line(name, String.format(Locale.ROOT, format, values), false));
  }

  /** Adds a line like {@link #add}, marked as expert detail. */
  void detail(String name, String format, Object... values) {
    all.add(new Line(name, String.format(Locale.ROOT, format, values), true));
  }

  /** Adds a detail line that names a straggler and the cause. */
  void last(String name, LaggingLearner last, List<String> clients, String how) {
    detail(
        name,
        "learner %s: %s, %s",
        LearnerNames.of(last.learner(), clients),
        how,
        Symptoms.why(last));
  }

  void addAll(List<Line> more) {
    all.addAll(more);
  }

  /** Returns the lines in insertion order. */
  public List<Line> all() {
    return List.copyOf(all);
  }

  /**
   * Renders the table as newline-terminated lines.
   *
   * @param isWhole whether to include the detail lines
   */
  String text(boolean isWhole) {
    StringBuilder text = new StringBuilder();
    // A label is printed on the first visible line of its group.
    String name = "";
    for (Line line : all) {
      name = line.name().isEmpty() ? name : line.name();
      if (isWhole || !line.isDetail()) {
        text.append(String.format(Locale.ROOT, "%-12s", name)).append(line.text()).append('\n');
        name = "";
      }
    }
    return text.toString();
  }

  static String figure(Double value) {
    return value == null ? UNKNOWN : NumberFormats.compact(value);
  }

  static String late(LatenessMillis late) {
    return "p50 %s, p99 %s, max %s ms late"
        .formatted(
            NumberFormats.compact(late.p50()),
            NumberFormats.compact(late.p99()),
            NumberFormats.compact(late.max()));
  }
}
