package dev.starling.sim.sweep;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialCurve;
import dev.starling.sim.experiment.TrialResult;
import dev.starling.sim.staleness.StalenessTheory;
import dev.starling.stored.Releases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One run of a sweep as a row of {@code rows.csv}: its configuration, and each metric with its
 * theoretical prediction. Numbers round-trip bit for bit. Immutable.
 *
 * @param identity the row's key: arm, settings and seed
 * @param result of which the row holds all but the learning curve
 * @param release the version of Starling that made the run
 */
record SweepRow(List<String> identity, TrialResult result, String release) {

  /** Returns the unique key of a run: arm, settings and seed. */
  static List<String> identity(Experiment experiment, SweepPoint point, long seed) {
    List<String> cells = new ArrayList<>(point.cells(experiment.keys()));
    cells.add(Long.toString(seed));
    return List.copyOf(cells);
  }

  /** Returns the description of each column by its name, in the order of the file. */
  static Map<String, String> columns(Experiment experiment) {
    Map<String, String> columns = new LinkedHashMap<>();
    columns.put("arm", "experiment arm (one curve of the plot)");
    experiment.keys().forEach(key -> columns.put(key.column(), key.meaning()));
    columns.put("seed", "random seed; all arms use the same seeds unless one sets its own");
    columns.put("theory_kind", "exact, estimate, upper_bound or none");
    experiment.engine().checks().forEach(each -> columns.put(each.column(), each.meaning()));
    for (SweptFigure figure : experiment.engine().figures()) {
      columns.put(figure.column(), figure.title() + "; empty if not measured");
      columns.put(figure.column() + "_theory", "analytical prediction; empty if there is none");
    }
    if (experiment.engine().recordsRecipes()) {
      columns.put(
          "recipe", "JSON with the hyperparameters that were used: stated, derived or tuned");
    }
    columns.put(Releases.COLUMN, "version of Starling that made the run");
    return columns;
  }

  List<String> cells(Experiment experiment) {
    List<String> cells = new ArrayList<>(identity);
    cells.add(kindName(result.kind()));
    result.checks().forEach(check -> cells.add(cell(check)));
    for (int i = 0; i < result.measured().size(); i++) {
      cells.add(cell(result.measured().get(i)));
      cells.add(cell(result.theory().get(i)));
    }
    if (experiment.engine().recordsRecipes()) {
      cells.add(result.recipe());
    }
    cells.add(release);
    return cells;
  }

  /** Takes one cell for each of the {@link #columns}. */
  static SweepRow parse(Experiment experiment, List<String> cells) {
    int identity = experiment.keys().size() + 2;
    int figures = identity + 1 + experiment.engine().checks().size();
    int end = figures + 2 * experiment.engine().figures().size();
    List<Double> measured = new ArrayList<>();
    List<Double> theory = new ArrayList<>();
    for (int i = figures; i < end; i += 2) {
      measured.add(number(cells.get(i)));
      theory.add(number(cells.get(i + 1)));
    }
    TrialResult result =
        new TrialResult(
            StalenessTheory.Kind.valueOf(cells.get(identity).toUpperCase(Locale.ROOT)),
            cells.subList(identity + 1, figures).stream().map(SweepRow::number).toList(),
            measured,
            theory,
            TrialCurve.NONE,
            experiment.engine().recordsRecipes() ? cells.get(end) : "");
    return new SweepRow(List.copyOf(cells.subList(0, identity)), result, cells.getLast());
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
