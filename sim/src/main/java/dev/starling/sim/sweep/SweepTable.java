package dev.starling.sim.sweep;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Human-readable table of a sweep's results, with rounded numbers. Immutable. */
public final class SweepTable {
  private static final String ABSENT = "–";

  private final List<SweepKey> varied;
  private final List<List<String>> cells = new ArrayList<>();

  public SweepTable(Experiment experiment, List<SweepResult> results) {
    varied = settings(experiment, results);
    cells.add(header());
    results.forEach(result -> cells.add(row(result)));
  }

  /** Returns the keys needed to distinguish the points, in addition to their arm labels. */
  public static List<SweepKey> settings(Experiment experiment, List<SweepResult> results) {
    List<SweepPoint> points = results.stream().map(SweepResult::point).distinct().toList();
    return experiment.varied().stream()
        .filter(key -> !key.isTechnical())
        .filter(key -> key == experiment.across() || !isSaidByTheArm(key, points))
        .toList();
  }

  /** Formats the value of a key at a point for display. */
  public static String setting(SweepPoint point, SweepKey key) {
    double number = point.number(key);
    return Double.isNaN(number) ? point.setting(key) : plain(number);
  }

  /** Returns the header followed by the rows. */
  public List<List<String>> cells() {
    return cells;
  }

  /** Renders the table for a terminal, with padded columns and right-aligned numbers. */
  public List<String> lines() {
    int columns = cells.get(0).size();
    int[] widths = new int[columns];
    for (List<String> row : cells) {
      for (int i = 0; i < columns; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    List<String> lines = new ArrayList<>();
    for (List<String> row : cells) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < columns; i++) {
        String gap = " ".repeat(widths[i] - row.get(i).length());
        boolean left = i == 0 || i == columns - 1;
        line.append(left ? row.get(i) + gap : gap + row.get(i)).append("  ");
      }
      lines.add(line.toString().stripTrailing());
    }
    return lines;
  }

  /**
   * Returns whether the key is constant within every arm. Such a key needs no column: the arm's
   * label implies it, and the CSV file records it.
   */
  private static boolean isSaidByTheArm(SweepKey key, List<SweepPoint> points) {
    Map<String, String> settings = new HashMap<>();
    return points.stream()
        .allMatch(
            point -> {
              String setting = point.setting(key);
              String first = settings.putIfAbsent(point.arm(), setting);
              return first == null || first.equals(setting);
            });
  }

  private List<String> header() {
    List<String> header = new ArrayList<>();
    header.add("arm");
    varied.forEach(key -> header.add(key.key()));
    header.addAll(
        List.of("figure", "runs", "measured", "95 % interval", "theory", "kind", "off", "verdict"));
    return header;
  }

  private List<String> row(SweepResult result) {
    List<String> row = new ArrayList<>();
    row.add(result.point().arm());
    for (SweepKey key : varied) {
      row.add(setting(result.point(), key));
    }
    double mean = result.measured().mean();
    double half = result.halfWidth();
    row.add(result.figure().key());
    row.add(Integer.toString(result.measured().runs()));
    row.add(figure(mean));
    row.add(Double.isNaN(half) ? ABSENT : figure(mean - half) + " … " + figure(mean + half));
    row.add(figure(result.theory()));
    row.add(SweepRow.kindName(result.kind()).replace('_', ' '));
    double off = result.deviation();
    row.add(Double.isNaN(off) ? ABSENT : String.format(Locale.ROOT, "%+.1f %%", 100 * off));
    row.add(result.verdict());
    return row;
  }

  /** Formats a setting: integers without decimals, other numbers with four. */
  private static String plain(double value) {
    if (value == Math.rint(value) && Math.abs(value) < 1e15) {
      return String.format(Locale.ROOT, "%,d", (long) value);
    }
    return String.format(Locale.ROOT, "%.4f", value);
  }

  private static String figure(double value) {
    if (Double.isNaN(value)) {
      return ABSENT;
    }
    double size = Math.abs(value);
    if (size < 0.1) {
      return String.format(Locale.ROOT, "%.5f", value);
    }
    return String.format(Locale.ROOT, size < 100 ? "%.4f" : "%,.1f", value);
  }
}
