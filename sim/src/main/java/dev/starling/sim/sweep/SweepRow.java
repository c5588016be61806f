package dev.starling.sim.sweep;

import dev.starling.data.text.CommaLine;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialResult;
import dev.starling.sim.staleness.StalenessTheory;
import dev.starling.stored.Releases;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One run of a sweep as a row of {@code rows.csv}: its configuration, and each metric with its
 * theoretical prediction. Numbers round-trip bit for bit. Immutable.
 *
 * @param identity the row's key: arm, settings and seed
 * @param kind whether the predictions are exact, estimates or bounds
 * @param checks diagnostics, in the order of the engine's checks
 * @param measured in the order of the engine's metrics; NaN if not measured
 * @param theory in the order of the engine's metrics; NaN if there is no prediction
 * @param release the version of Starling that made the run
 */
record SweepRow(
    List<String> identity,
    StalenessTheory.Kind kind,
    List<Double> checks,
    List<Double> measured,
    List<Double> theory,
    String release) {
  static SweepRow of(
      Experiment experiment, SweepPoint point, long seed, TrialResult result, String release) {
    return new SweepRow(
        identity(experiment, point, seed),
        result.kind(),
        result.checks(),
        result.measured(),
        result.theory(),
        release);
  }

  /** Returns the unique key of a run: arm, settings and seed. */
  static List<String> identity(Experiment experiment, SweepPoint point, long seed) {
    List<String> cells = new ArrayList<>();
    cells.add(point.arm());
    cells.addAll(point.settings(experiment.keys()));
    cells.add(Long.toString(seed));
    return List.copyOf(cells);
  }

  static List<String> header(Experiment experiment) {
    List<String> cells = new ArrayList<>();
    cells.add("arm");
    experiment.keys().forEach(key -> cells.add(key.column()));
    cells.add("seed");
    cells.add("theory_kind");
    experiment.engine().checks().forEach(check -> cells.add(check.column()));
    for (SweptFigure figure : experiment.engine().figures()) {
      cells.add(figure.column());
      cells.add(figure.column() + "_theory");
    }
    cells.add(Releases.COLUMN);
    return cells;
  }

  /** Returns the name and description of each column. */
  static List<List<String>> dictionary(Experiment experiment) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(List.of("arm", "experiment arm (one curve of the plot)"));
    experiment.keys().forEach(key -> lines.add(List.of(key.column(), key.meaning())));
    lines.add(List.of("seed", "random seed; all arms use the same seeds unless one sets its own"));
    lines.add(List.of("theory_kind", "exact, estimate, upper_bound or none"));
    experiment.engine().checks().forEach(each -> lines.add(List.of(each.column(), each.meaning())));
    for (SweptFigure figure : experiment.engine().figures()) {
      lines.add(List.of(figure.column(), figure.title() + "; empty if not measured"));
      lines.add(
          List.of(figure.column() + "_theory", "analytical prediction; empty if there is none"));
    }
    lines.add(List.of(Releases.COLUMN, "version of Starling that made the run"));
    return lines;
  }

  String toLine() {
    List<String> cells = new ArrayList<>(identity);
    cells.add(kindName(kind));
    checks.forEach(check -> cells.add(cell(check)));
    for (int i = 0; i < measured.size(); i++) {
      cells.add(cell(measured.get(i)));
      cells.add(cell(theory.get(i)));
    }
    cells.add(release);
    return CommaLine.of(cells);
  }

  static SweepRow parse(Experiment experiment, String line) {
    List<String> cells = CommaLine.cells(line);
    int columns = header(experiment).size();
    if (cells.size() != columns) {
      throw new IllegalArgumentException("has " + cells.size() + " cells, not " + columns);
    }
    int identity = experiment.keys().size() + 2;
    int figures = identity + 1 + experiment.engine().checks().size();
    List<Double> measured = new ArrayList<>();
    List<Double> theory = new ArrayList<>();
    for (int i = figures; i < columns - 1; i += 2) {
      measured.add(number(cells.get(i)));
      theory.add(number(cells.get(i + 1)));
    }
    return new SweepRow(
        List.copyOf(cells.subList(0, identity)),
        StalenessTheory.Kind.valueOf(cells.get(identity).toUpperCase(Locale.ROOT)),
        cells.subList(identity + 1, figures).stream().map(SweepRow::number).toList(),
        measured,
        theory,
        cells.get(columns - 1));
  }

  /** Formats a number at full precision, and NaN as an empty cell. */
  static String cell(double value) {
    return Double.isNaN(value) ? "" : Double.toString(value);
  }

  static double number(String cell) {
    return cell.isEmpty() ? Double.NaN : Double.parseDouble(cell);
  }

  static String kindName(StalenessTheory.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
