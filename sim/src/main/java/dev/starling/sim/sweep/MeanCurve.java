package dev.starling.sim.sweep;

import static dev.starling.sim.sweep.ResultColumn.ofNumber;

import dev.starling.keys.Keys;
import dev.starling.sim.experiment.CsvLog;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialCurve;
import dev.starling.sim.experiment.TrialCurve.Axis;
import dev.starling.sim.experiment.TrialResult;
import dev.starling.sim.staleness.Estimate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The learning curve of one sweep point, as the mean over its seeds. The seeds reach different
 * steps and bytes at their evaluations, so each curve is interpolated on a common grid. The grid
 * covers only the range that all seeds cover: beyond it, the mean would be one of the seeds that
 * take longest. Immutable.
 *
 * @param values by ascending position, at least two
 */
public record MeanCurve(SweepPoint point, SweptFigure metric, Axis axis, List<Value> values) {
  public static final String FILE = "curves.csv";

  private static final int POSITIONS = 50;

  private static final List<ResultColumn<Row>> COLUMNS =
      List.of(
          new ResultColumn<>(
              "figure", "name of the metric, on the validation set", row -> row.curve.metric.key()),
          new ResultColumn<>(
              "axis",
              "seconds, steps or megabytes, as in " + CurveRows.FILE,
              row -> row.curve.axis.key()),
          ofNumber(
              "position",
              "value on that axis, within the range of all seeds",
              row -> row.value.position),
          new ResultColumn<>(
              "runs", "number of seeds that have a curve", row -> "" + row.value.estimate.runs()),
          ofNumber(
              "mean",
              "mean over these seeds, each interpolated linearly",
              row -> row.value.estimate.mean()),
          ofNumber(
              "standard_error",
              "standard error of the mean",
              row -> row.value.estimate.standardError()),
          ofNumber("low95", "lower end of the 95 % confidence interval", row -> row.value.low),
          ofNumber("high95", "upper end of the same interval", row -> row.value.high));

  private record Row(MeanCurve curve, Value value) {}

  public MeanCurve {
    values = List.copyOf(values);
  }

  /**
   * The estimate at one position.
   *
   * @param low lower end of the 95 % interval, clipped to the metric's range; NaN with one seed
   * @param high upper end of that interval
   */
  public record Value(double position, Estimate estimate, double low, double high) {}

  /** Returns the curves of a finished sweep, point by point. */
  public static List<MeanCurve> all(FinishedSweep sweep) {
    List<MeanCurve> all = new ArrayList<>();
    for (SweepPoint point : sweep.experiment().points()) {
      List<TrialCurve> seeds =
          sweep.runs().get(point).stream()
              .map(TrialResult::curve)
              .filter(curve -> !curve.isEmpty())
              .toList();
      for (SweptFigure metric : sweep.experiment().engine().curves()) {
        for (Axis axis : Axis.values()) {
          List<Value> values = average(seeds, metric, axis);
          if (values.size() > 1) {
            all.add(new MeanCurve(point, metric, axis, values));
          }
        }
      }
    }
    return all;
  }

  /** Returns whether an experiment states an interval of evaluation and a metric with a curve. */
  public static boolean areRequested(Experiment experiment) {
    return experiment.keys().stream().anyMatch(key -> key.key().equals(Keys.EVALUATION.name()))
        && experiment.figures().stream().anyMatch(SweptFigure::hasCurve);
  }

  /** Averages non-empty curves, and leaves out the positions at which a seed has no score. */
  static List<Value> average(List<TrialCurve> seeds, SweptFigure metric, Axis axis) {
    double start = seeds.stream().mapToDouble(curve -> curve.start(axis)).max().orElse(0);
    double end = seeds.stream().mapToDouble(curve -> curve.end(axis)).min().orElse(0);
    if (end <= start) {
      return List.of();
    }
    double quantile = new Estimate(0, 1, seeds.size()).halfWidth();
    List<Value> values = new ArrayList<>();
    for (int k = 0; k < POSITIONS; k++) {
      double position = Math.min(end, start + (end - start) * k / (POSITIONS - 1));
      Estimate estimate =
          Estimate.of(
              seeds.stream().mapToDouble(curve -> curve.at(metric, axis, position)).toArray());
      double halfWidth = quantile * estimate.standardError();
      if (Double.isFinite(estimate.mean())) {
        values.add(
            new Value(
                position,
                estimate,
                Math.max(metric.minimum(), estimate.mean() - halfWidth),
                Math.min(metric.maximum(), estimate.mean() + halfWidth)));
      }
    }
    return List.copyOf(values);
  }

  /** Returns whether some seeds of the point lack a curve. */
  public boolean lacksSeeds() {
    return values.get(0).estimate().runs() < point.seeds();
  }

  /** Formats curves as {@value #FILE}, with one line per position. */
  public static String csv(Experiment experiment, List<MeanCurve> curves) {
    return ResultColumn.csv(
        experiment,
        row -> CurveRows.asText(row.curve.point.cells(experiment.keys())),
        COLUMNS,
        curves.stream()
            .flatMap(curve -> curve.values.stream().map(value -> new Row(curve, value)))
            .toList());
  }

  /** Returns the lines of {@code columns.csv} for the two files of curves. */
  public static String dictionary(Experiment experiment) {
    List<List<String>> lines = new ArrayList<>();
    Stream.of(Axis.values())
        .forEach(axis -> lines.add(List.of(CurveRows.FILE, axis.key(), axis.title())));
    experiment
        .engine()
        .curves()
        .forEach(metric -> lines.add(List.of(CurveRows.FILE, metric.column(), title(metric))));
    return CsvLog.text(lines) + ResultColumn.dictionary(FILE, COLUMNS);
  }

  /** Returns the description of a metric as it is measured during a run. */
  public static String title(SweptFigure metric) {
    return metric.title().replace("final test", "validation").replaceFirst("^final ", "");
  }
}
