package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import dev.starling.model.RocCurve;
import dev.starling.ops.report.CurveChart.Pen;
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

/** Builds the plots of a {@link ModelReport}. Stateless. */
final class ModelPlots {
  private static final int NAME_COLUMNS_MAX = 20;
  private static final Color DOT = new Color(0x00, 0x72, 0xB2, 110);

  private ModelPlots() {}

  /** Returns empty if the curve has no point. */
  static Optional<Plot> learningCurve(LearningCurve curve) {
    if (curve.training().isEmpty() && curve.validation().isEmpty()) {
      return Optional.empty();
    }
    PointChart chart = new PointChart(curve.xTitle(), "loss");
    add(chart, "training loss", curve.training(), Palette.ORANGE, Pen.THIN);
    add(chart, "validation loss", curve.validation(), Palette.BLUE, Pen.BOLD);
    Point best = curve.best();
    if (best != null) {
      chart.mark(
          "%s: %s at %s"
              .formatted(
                  curve.bestName(),
                  NumberFormats.precise(best.loss()),
                  NumberFormats.count(Math.round(best.x()))),
          best.x(),
          best.loss(),
          Palette.GREEN);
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

  private static void add(PointChart chart, String name, List<Point> points, Color color, Pen pen) {
    chart.line(
        name,
        points.stream().mapToDouble(Point::x).toArray(),
        points.stream().mapToDouble(Point::loss).toArray(),
        color,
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
    PointChart chart = new PointChart("false positive rate", "true positive rate");
    for (int i = 0; i < shown; i++) {
      RocCurve curve = curves.get(i).getValue();
      chart.line(
          "%s (AUC %s)"
              .formatted(
                  name(classes, curves.get(i).getKey()), NumberFormats.fixed(curve.rocAuc(), 3)),
          curve.falsePositiveRates(),
          curve.truePositiveRates(),
          Palette.RUNS.get(i),
          Pen.BOLD);
    }
    String caption =
        isBinary
            ? "ROC curve of class %s.".formatted(name(classes, positive))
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
    return new PointChart("mean predicted probability", isBinary ? "observed share" : "accuracy")
        .line("model", curve.predicted(), curve.observed(), Palette.BLUE, Pen.BOLD)
        .dots(curve.predicted(), curve.observed(), Palette.BLUE, 8)
        .diagonal("perfectly calibrated")
        .plot(
            "calibration",
            "Calibration of the probability of %s, in quantile bins. Below the diagonal, the probability is too high."
                .formatted(isBinary ? "class " + name(classes, positive) : "the predicted class"));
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
    String name = target.name().isEmpty() ? "value" : TextCell.cut(target.name(), NAME_COLUMNS_MAX);
    int shown = PointChart.shown(rows.rows());
    String sample =
        shown == rows.rows()
            ? "."
            : ", for %s evenly spaced rows.".formatted(NumberFormats.count(shown));
    return List.of(
        new PointChart("predicted " + name, "actual " + name)
            .dots(predicted, actual, DOT, 5)
            .diagonal("no error")
            .plot("actual-predicted", "Actual against predicted values" + sample),
        new PointChart("predicted " + name, "residual (actual − predicted)")
            .dots(predicted, residuals, DOT, 5)
            .zero("no error")
            .plot("residuals", "Residuals against predicted values" + sample));
  }

  private static String name(List<String> classes, int label) {
    return TextCell.cut(classes.get(label), NAME_COLUMNS_MAX);
  }
}
