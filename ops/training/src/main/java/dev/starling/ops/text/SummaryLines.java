package dev.starling.ops.text;

import dev.starling.summary.LaggingLearner;
import dev.starling.summary.LatenessMillis;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lines of a small table, each of a name and a sentence. Used by one thread. */
public final class SummaryLines {
  private static final String UNKNOWN = "not known";

  private final List<Line> all = new ArrayList<>();

  /**
   * One of them.
   *
   * @param name is empty where the line goes on with what the one above tells of
   * @param isDetail whether it is for those who know how Starling works
   */
  public record Line(String name, String text, boolean isDetail) {}

  SummaryLines() {}

  void add(String name, String format, Object... values) {
    all.add(new Line(name, String.format(Locale.ROOT, format, values), false));
  }

  /** As {@link #add}, of what a newcomer can do without. */
  void detail(String name, String format, Object... values) {
    all.add(new Line(name, String.format(Locale.ROOT, format, values), true));
  }

  /** Who is last, and why. */
  void last(String name, LaggingLearner last, String how) {
    detail(name, "learner %d: %s, %s", last.learner(), how, Symptoms.why(last));
  }

  void addAll(List<Line> more) {
    all.addAll(more);
  }

  /** In the order in which they were added. */
  public List<Line> all() {
    return List.copyOf(all);
  }

  /**
   * For a terminal: lines, each with its end.
   *
   * @param isWhole whether details are among them
   */
  String text(boolean isWhole) {
    StringBuilder text = new StringBuilder();
    // A name is told with the first of its lines that is there.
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
