package dev.starling.sim.sweep;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Human-readable table of a sweep's results, with rounded numbers. Immutable. */
public final class SweepTable {
  private static final String ABSENT = "–";

  private static final String MEASURED_ONLY = "MEASURED ONLY";

  private final List<SweepResult> results;
  private final List<SweepKey> varied;
  private final DerivedRates rates;
  private final boolean hasPredictions;
  private final boolean hasReferences;
  private final List<String> notes = new ArrayList<>();
  private final List<List<String>> cells = new ArrayList<>();

  public SweepTable(Experiment experiment, List<SweepResult> results) {
    rates = new DerivedRates(experiment);
    this.results = results;
    varied = settings(experiment, results);
    hasPredictions = results.stream().anyMatch(SweepResult::hasPrediction);
    hasReferences = results.stream().anyMatch(result -> !result.reference().isEmpty());
    if (!hasPredictions) {
      notes.add(
          "These metrics have no analytical prediction for these settings, so the claim is not tested automatically."
              + " Compare the arms by their confidence intervals.");
    } else if (results.stream().anyMatch(SweepTable::isMeasuredOnly)) {
      notes.add(MEASURED_ONLY + ": the metric has no analytical prediction for these settings.");
    }
    if (results.stream().anyMatch(result -> result.verdict() == SweepResult.Verdict.TOO_COARSE)) {
      notes.add(
          "TOO COARSE: the deviation was not tested. The test needs at least 20 --seeds, and a standard error of at most 1 % (10 % for a prediction below 0.001).");
    }
    if (results.stream().anyMatch(SweepResult::isClipped)) {
      notes.add("Some intervals are clipped to the metric's range; more --seeds narrow them.");
    }
    if (results.stream().anyMatch(SweepResult::hasMissedRates)) {
      notes.add(
          "MISSED RATES: the machines did not sustain the update or gossip rate of a run, so the point has no result. The same command repeats such runs; with lower rates, choose another directory.");
    }
    if (results.stream().anyMatch(result -> result.lacksValue() && !result.hasMissedRates())) {
      notes.add(
          ABSENT
              + ": a mean needs a value from every seed, and the column runs says how many have one."
              + " A seed has no value if it missed the target, diverged, or ran before the metric"
              + " was added to measure, or if the metric does not apply.");
    }
    if (rates.differ()) {
      notes.add(
          "The learning rates (lr) differ, because Starling derives them from the algorithm, the model and the data. To compare at one rate, set steps.size; to tune each arm, set trial.step-sizes.");
    }
    experiment.points().stream()
        .flatMap(point -> point.trial().notes().stream())
        .distinct()
        .forEach(notes::add);
    cells.add(header());
    results.forEach(result -> cells.add(row(result)));
    removeEmptyColumns(cells);
  }

  /** Removes the columns that have nothing below their header, in place. */
  public static void removeEmptyColumns(List<List<String>> table) {
    for (int column = table.getFirst().size() - 1; column >= 0 && table.size() > 1; column--) {
      int at = column;
      if (table.stream()
          .skip(1)
          .map(row -> row.get(at))
          .allMatch(cell -> cell.isEmpty() || cell.equals(ABSENT))) {
        table.forEach(row -> row.remove(at));
      }
    }
  }

  /** Returns the keys needed to distinguish the points, in addition to their arm labels. */
  public static List<SweepKey> settings(Experiment experiment, List<SweepResult> results) {
    List<SweepPoint> points = results.stream().map(SweepResult::point).distinct().toList();
    return experiment.varied().stream()
        .filter(key -> !key.isTechnical())
        .filter(key -> key.equals(experiment.across()) || !isSaidByTheArm(key, points))
        .toList();
  }

  /** Formats the value of a key at a point for display. */
  public static String setting(SweepPoint point, SweepKey key) {
    double number = point.number(key);
    return Double.isNaN(number) ? point.setting(key) : plain(number);
  }

  public DerivedRates learningRates() {
    return rates;
  }

  /** Returns the header followed by the rows. */
  public List<List<String>> cells() {
    return cells;
  }

  /** Returns whether the table has the prediction columns, the last of which is the verdict. */
  public boolean hasPredictions() {
    return hasPredictions;
  }

  /**
   * Returns whether the result in a row below the header, from 0, fails to confirm its prediction.
   */
  public boolean isUnconfirmed(int row) {
    SweepResult.Verdict verdict = results.get(row).verdict();
    return results.get(row).hasMissedRates()
        || verdict == SweepResult.Verdict.NOT_MET
        || verdict == SweepResult.Verdict.TOO_COARSE;
  }

  /** Returns the sentences to print below the table; empty if the table needs no explanation. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** Renders the table for a terminal, with padded columns and right-aligned numbers. */
  public List<String> lines() {
    int columns = cells.get(0).size();
    int[] widths = new int[columns];
    Arrays.setAll(widths, i -> cells.stream().mapToInt(row -> row.get(i).length()).max().orElse(0));
    List<String> lines = new ArrayList<>();
    for (List<String> row : cells) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < columns; i++) {
        String gap = " ".repeat(widths[i] - row.get(i).length());
        boolean left = i == 0 || (hasPredictions && i == columns - 1);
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
    return points.stream().map(point -> point.cells(List.of(key))).distinct().count()
        == points.stream().map(SweepPoint::arm).distinct().count();
  }

  private List<String> header() {
    List<String> header = new ArrayList<>();
    header.add("arm");
    varied.forEach(key -> header.add(key.key()));
    if (rates.differ()) {
      header.add("lr");
    }
    header.addAll(List.of("metric", "runs", "measured", "95 % interval"));
    if (hasReferences) {
      header.add("reference");
    }
    if (hasPredictions) {
      header.addAll(List.of("predicted", "kind", "deviation", "verdict"));
    }
    return header;
  }

  private List<String> row(SweepResult result) {
    List<String> row = new ArrayList<>();
    row.add(result.point().arm());
    for (SweepKey key : varied) {
      row.add(setting(result.point(), key));
    }
    rates.of(List.of(result.point())).ifPresent(row::add);
    String unit = result.figure().unit();
    row.add(result.figure().key());
    row.add(result.runsText());
    row.add(
        result.hasMissedRates() && !hasPredictions
            ? result.verdict().label()
            : figure(result.measured().mean(), unit));
    row.add(
        Double.isNaN(result.low())
            ? ABSENT
            : number(result.low(), unit) + " … " + figure(result.high(), unit));
    if (hasReferences) {
      row.add(result.reference().isEmpty() ? ABSENT : result.reference());
    }
    if (!hasPredictions) {
      return row;
    }
    row.add(figure(result.theory(), unit));
    row.add(SweepRow.kindName(result.kind()).replace('_', ' '));
    double off = result.deviation();
    row.add(Double.isNaN(off) ? ABSENT : String.format(Locale.ROOT, "%+.1f %%", 100 * off));
    row.add(isMeasuredOnly(result) ? MEASURED_ONLY : result.verdict().label());
    return row;
  }

  private static boolean isMeasuredOnly(SweepResult result) {
    return result.verdict() == SweepResult.Verdict.NO_THEORY;
  }

  /** Formats a setting: integers without decimals, other numbers with four. */
  private static String plain(double value) {
    if (value == Math.rint(value) && Math.abs(value) < 1e15) {
      return String.format(Locale.ROOT, "%,d", (long) value);
    }
    return String.format(Locale.ROOT, "%.4f", value);
  }

  private static String figure(double value, String unit) {
    return unit.isEmpty() || Double.isNaN(value)
        ? number(value, unit)
        : number(value, unit) + " " + unit;
  }

  /** Formats a figure without its unit. A percentage has one decimal, as in a run's summary. */
  private static String number(double value, String unit) {
    if (Double.isNaN(value)) {
      return ABSENT;
    }
    if (unit.equals("%")) {
      return String.format(Locale.ROOT, "%.1f", value);
    }
    double size = Math.abs(value);
    if (size < 0.1) {
      return String.format(Locale.ROOT, "%.5f", value);
    }
    return String.format(Locale.ROOT, size < 100 ? "%.4f" : "%,.1f", value);
  }
}
