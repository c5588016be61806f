package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import dev.starling.model.RocCurve;
import dev.starling.ops.results.LearningCurve;
import dev.starling.ops.results.LearningCurve.Point;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.RowPredictions;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.NumberFormats;
import java.awt.Color;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Builds the plots of a {@link ModelReport}. Stateless. */
final class ModelPlots {
  private static final int NAME_COLUMNS_MAX = 20;
  private static final Pen DOTS =
      Pen.fill(new Color(0x00, 0x72, 0xB2, 110)).withPoints(SeriesMarkers.CIRCLE, 5);

  private ModelPlots() {}

  /** Returns empty if the curve has no point. */
  static Optional<Plot> learningCurve(LearningCurve curve) {
    if (curve.training().isEmpty() && curve.validation().isEmpty()) {
      return Optional.empty();
    }
    Chart chart = new Chart(curve.xTitle(), "loss");
    add(chart, "training loss", curve.training(), Pen.thin(Palette.ORANGE));
    add(chart, "validation loss", curve.validation(), Pen.bold(Palette.BLUE));
    Point best = curve.best();
    if (best != null) {
      double[] at = {best.x()};
      Pen point = Pen.fill(Palette.GREEN).withPoints(SeriesMarkers.CIRCLE, 10);
      chart
          .series("", at, new double[] {best.loss()}, point)
          .vertical(
              "%s: %s at %s"
                  .formatted(
                      curve.bestName(),
                      NumberFormats.precise(best.loss()),
                      NumberFormats.count(Math.round(best.x()))),
              best.x(),
              Pen.dotted(Palette.GREEN));
    }
    return Optional.of(chart.plot("learning-curve", curve.caption()));
  }

  /** Returns the ROC and calibration curves of a classifier, or the errors of a regression. */
  static List<Plot> ofPredictions(ModelReport report) {
    RowPredictions rows = report.predictions();
    Target target = report.target();
    if (target.isNumber()) {
      return errors(rows, target);
    }
    ClassifierMetrics metrics = report.scores().get(0).score().metrics();
    int positive =
        metrics == null || metrics.positive() == null
            ? 1
            : target.classes().indexOf(metrics.positive());
    return Stream.concat(
            roc(rows, target.classes(), positive).stream(),
            Stream.of(calibration(rows, target.classes(), positive)))
        .toList();
  }

  private static void add(Chart chart, String name, List<Point> points, Pen pen) {
    chart.series(
        name,
        points.stream().mapToDouble(Point::x).toArray(),
        points.stream().mapToDouble(Point::loss).toArray(),
        pen);
  }

  private static Optional<Plot> roc(RowPredictions rows, List<String> classes, int positive) {
    boolean isBinary = classes.size() == 2;
    List<Map.Entry<Integer, RocCurve>> curves =
        (isBinary ? IntStream.of(positive) : IntStream.range(0, classes.size()))
            .mapToObj(label -> Map.entry(label, rows.roc(label)))
            .filter(curve -> !Double.isNaN(curve.getValue().rocAuc()))
            .sorted(Comparator.comparingDouble(curve -> curve.getValue().rocAuc()))
            .toList();
    if (curves.isEmpty()) {
      return Optional.empty();
    }
    // The other half of the palette needs dashes, which a curve of many short steps does not show.
    int shown = Math.min(curves.size(), Palette.RUNS.size() / 2);
    Chart chart = new Chart("false positive rate", "true positive rate");
    for (int i = 0; i < shown; i++) {
      String name = shortened(classes.get(curves.get(i).getKey()));
      addRoc(chart, name, curves.get(i).getValue(), Pen.ofRun(i));
    }
    String caption =
        isBinary
            ? "ROC curve of class %s.".formatted(shortened(classes.get(positive)))
            : shown == curves.size()
                ? "ROC curve of each class against the rest."
                : "ROC curves of the %d classes with the lowest AUC, each against the rest."
                    .formatted(shown);
    return Optional.of(chart.diagonal("chance").plot("roc", caption));
  }

  private static Plot calibration(RowPredictions rows, List<String> classes, int positive) {
    boolean isBinary = classes.size() == 2;
    int[] labels =
        IntStream.range(0, rows.rows())
            .map(row -> isBinary ? positive : rows.predictedClass(row))
            .toArray();
    CalibrationCurve curve =
        CalibrationCurve.of(
            IntStream.range(0, labels.length)
                .mapToDouble(row -> rows.probability(row, labels[row]))
                .toArray(),
            row -> rows.label(row) == labels[row]);
    return new Chart("mean predicted probability", isBinary ? "observed share" : "accuracy")
        .series(
            "model",
            curve.predicted(),
            curve.observed(),
            Pen.bold(Palette.BLUE).withPoints(SeriesMarkers.CIRCLE, 8))
        .diagonal("perfectly calibrated")
        .plot(
            "calibration",
            "Calibration of the probability of %s, in quantile bins. Below the diagonal, the probability is too high."
                .formatted(
                    isBinary
                        ? "class " + shortened(classes.get(positive))
                        : "the predicted class"));
  }

  private static List<Plot> errors(RowPredictions rows, Target target) {
    double[] actual =
        IntStream.range(0, rows.rows())
            .mapToDouble(row -> target.scale().undo(rows.targets()[row]))
            .toArray();
    double[] predicted =
        IntStream.range(0, rows.rows())
            .mapToDouble(row -> target.scale().undo(rows.outputs()[row]))
            .toArray();
    double[] residuals =
        IntStream.range(0, rows.rows()).mapToDouble(row -> actual[row] - predicted[row]).toArray();
    String name = target.name().isEmpty() ? "value" : shortened(target.name());
    int shown = Math.min(rows.rows(), Chart.MAX_POINTS);
    String sample =
        shown == rows.rows()
            ? "."
            : ", for %s evenly spaced rows.".formatted(NumberFormats.count(shown));
    return List.of(
        new Chart("predicted " + name, "actual " + name)
            .series("", predicted, actual, DOTS)
            .diagonal("no error")
            .plot("actual-predicted", "Actual against predicted values" + sample),
        new Chart("predicted " + name, "residual (actual − predicted)")
            .series("", predicted, residuals, DOTS)
            .level("no error", 0.0, Pen.dashed(Palette.QUIET))
            .plot("residuals", "Residuals against predicted values" + sample));
  }

  /** Cuts the name of a class or column to a length that fits into a plot. */
  static String shortened(String name) {
    return TextCell.cut(name, NAME_COLUMNS_MAX);
  }

  /** Adds an ROC curve with its area. */
  static Chart addRoc(Chart chart, String name, RocCurve curve, Pen pen) {
    String label = "%s (AUC %s)".formatted(name, NumberFormats.fixed(curve.rocAuc(), 3));
    return chart.series(label, curve.falsePositiveRates(), curve.truePositiveRates(), pen);
  }
}
