package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import dev.starling.model.RocCurve;
import dev.starling.ops.results.LossCurves;
import dev.starling.ops.results.LossCurves.Point;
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
  static Optional<Plot> learningCurve(LossCurves curve) {
    if (curve.training().isEmpty() && curve.validation().isEmpty()) {
      return Optional.empty();
    }
    Chart chart = new Chart(curve.isOfSites() ? "updates per site" : "updates per learner", "loss");
    add(chart, "training loss", curve.training(), Pen.thin(Palette.ORANGE));
    add(chart, "validation loss", curve.validation(), Pen.bold(Palette.BLUE));
    Point best = curve.best();
    if (best != null) {
      double[] at = {best.updates()};
      Pen point = Pen.fill(Palette.GREEN).withPoints(SeriesMarkers.CIRCLE, 10);
      String mark =
          "%s: %s at %s"
              .formatted(
                  bestName(curve),
                  NumberFormats.precise(best.loss()),
                  NumberFormats.fixed(best.updates(), 0));
      chart.series("", at, new double[] {best.loss()}, point);
      chart.vertical(mark, best.updates(), Pen.dotted(Palette.GREEN));
    }
    return Optional.of(chart.plot("learning-curve", meaning(curve) + savedModel(curve)));
  }

  private static String bestName(LossCurves curve) {
    return switch (curve.saved()) {
      case LAST, EARLY_STOPPED, START -> "lowest validation loss";
      case BEST_OF_LEARNERS -> "best model (saved)";
      case MEAN_OF_SITES, NO_MEAN_OF_SITES -> "best model";
    };
  }

  private static String meaning(LossCurves curve) {
    if (curve.isOfSites()) {
      String anneal = " The anneal of the learning rate began after %s updates.";
      return "The validation loss of the sites' models during training, pooled over the sites that released theirs."
          + (curve.anneal().isPresent()
              ? anneal.formatted(NumberFormats.count(curve.anneal().fromUpdates()))
              : "");
    }
    String training =
        " The training loss is the mean over their mini-batches, with any dropout and weights.";
    return "The validation loss is the median over the learners."
        + (curve.training().isEmpty() ? "" : training);
  }

  private static String savedModel(LossCurves curve) {
    return switch (curve.saved()) {
      case LAST -> " The saved model is from the end of the run.";
      case EARLY_STOPPED -> " Early stopping restored each learner's best model.";
      case START -> " The saved model is the start model, from before these updates.";
      case BEST_OF_LEARNERS ->
          " The best model was chosen among all learners in separate validations, so it can lie off the curve.";
      case MEAN_OF_SITES ->
          curve.best() == null
              ? ""
              : " The shared model is the mean of the sites' models at the mark.";
      case NO_MEAN_OF_SITES -> "";
    };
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
        points.stream().mapToDouble(Point::updates).toArray(),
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

  static Chart addRoc(Chart chart, String name, RocCurve curve, Pen pen) {
    String label = "%s (AUC %s)".formatted(name, NumberFormats.fixed(curve.rocAuc(), 3));
    return chart.series(label, curve.falsePositiveRates(), curve.truePositiveRates(), pen);
  }
}
