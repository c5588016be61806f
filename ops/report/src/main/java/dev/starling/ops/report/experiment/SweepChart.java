package dev.starling.ops.report.experiment;

import dev.starling.keys.Keys;
import dev.starling.ops.report.Chart;
import dev.starling.ops.report.Pen;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.PlotAxes.Axis;
import dev.starling.sim.experiment.SweepKey;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.SweepResult;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Plots one metric of an experiment against the swept value. Measurements are points with 95 %
 * confidence intervals, and theory is a line; without theory, a dotted line joins the points. In an
 * arm label such as "push, ln n", the part before the comma selects the colour and the part after
 * it the marker shape. Arms stand side by side at each value. With theory, each is instead drawn
 * slightly smaller than the previous one, so that coinciding arms remain visible. Not thread-safe.
 */
final class SweepChart {
  /** Marker sizes and line widths decrease from the first arm to the last. */
  private static final double POINT_MOST = 11;

  private static final double POINT_LEAST = 7;
  private static final double LINE_MOST = 3.2;
  private static final double LINE_LEAST = 1.6;

  /** Unless the file states the scale, a metric whose max/min ratio exceeds this is logarithmic. */
  private static final double LINEAR_UP_TO = 100;

  /** The share of the x axis by which neighbouring arms stand apart. */
  private static final double ARM_GAP = 0.018;

  private static final Marker[] SHAPES = {
    SeriesMarkers.CIRCLE,
    SeriesMarkers.SQUARE,
    SeriesMarkers.TRIANGLE_UP,
    SeriesMarkers.DIAMOND,
    SeriesMarkers.TRIANGLE_DOWN,
    SeriesMarkers.CROSS,
    SeriesMarkers.PLUS
  };

  /** A short level line for a single prediction, which has no neighbour to be joined to. */
  private static final Marker DASH =
      new Marker() {
        @Override
        public void paint(Graphics2D graphics, double x, double y, int size) {
          graphics.fill(new Rectangle2D.Double(x - size / 2.0, y - 1, size, 2));
        }
      };

  private final Experiment experiment;
  private final Chart chart;
  private final Axis xAxis;
  private final Axis yAxis;

  /** The metric on the x axis; empty if that axis has the swept value. */
  private final Optional<SweptFigure> against;

  /** The swept values in the file's order, if they are not numbers; else empty. */
  private final List<String> texts;

  /** Whether nothing is swept but the arms, which then are the values of the x axis. */
  private final boolean isByArm;

  private final Map<SweepPoint, Double> measuredXs = new HashMap<>();

  /**
   * Builds the chart of one metric.
   *
   * @param results the results of all metrics
   */
  SweepChart(
      Experiment experiment, SweptFigure figure, List<SweepResult> results, SeriesNotes notes) {
    this.experiment = experiment;
    against = experiment.against().filter(other -> !other.equals(figure));
    results.stream()
        .filter(result -> against.equals(Optional.of(result.figure())))
        .forEach(result -> measuredXs.put(result.point(), result.measured().mean()));
    SweepKey across = experiment.across();
    List<String> armNames = experiment.points().stream().map(SweepPoint::arm).distinct().toList();
    isByArm =
        against.isEmpty()
            && armNames.size() == experiment.points().size()
            && armNames.size() > 1
            && (across.key().equals(Keys.ALGORITHM.name())
                || experiment.points().stream()
                        .map(point -> point.setting(across))
                        .distinct()
                        .count()
                    == 1);
    texts = against.isPresent() ? List.of() : isByArm ? armNames : sweptTexts(experiment);
    xAxis =
        experiment
            .axes()
            .of(
                against.map(SweptFigure::key).orElse(across.key()),
                against.map(SweptFigure::title).orElse(isByArm ? "" : across.title()));
    yAxis = experiment.axes().of(figure.key(), figure.title());
    List<SweepResult> all =
        results.stream().filter(result -> result.figure().equals(figure)).toList();
    boolean isXLogarithmic = isXLogarithmic(all);
    List<SweepResult> drawn =
        all.stream()
            .filter(result -> Double.isFinite(x(result)) && (x(result) > 0 || !isXLogarithmic))
            .filter(result -> !Double.isInfinite(result.measured().mean()))
            .sorted(Comparator.comparingDouble(this::x))
            .toList();
    chart = chartOf(xAxis, yAxis).title(title(all, drawn));
    chart.x().logarithmic(isXLogarithmic);
    chart.y().logarithmic(isYLogarithmic(drawn));
    if (!texts.isEmpty()) {
      chart.x().categories(texts);
    } else if (against.isEmpty()) {
      chart.x().ticksAt(DoubleStream.of(values(drawn, this::x)).distinct().toArray());
    }
    // Keep the arms in file order, whatever x range each covers.
    Map<SweepPoint, String> names = seriesNames(experiment, against.isPresent());
    List<String> arms = experiment.points().stream().map(names::get).distinct().toList();
    ArmColours colours = ArmColours.of(experiment);
    boolean hasTheory = drawn.stream().anyMatch(result -> !Double.isNaN(result.theory()));
    // Points stay where a line of theory, or a measured x, gives their place a meaning.
    double gap = hasTheory || against.isPresent() ? 0 : gap(drawn, isXLogarithmic, arms.size());
    List<String> members = arms.stream().map(SweepChart::member).distinct().toList();
    for (int i = 0; i < arms.size(); i++) {
      String arm = arms.get(i);
      double share = arms.size() == 1 ? 0.5 : i / (arms.size() - 1.0);
      List<SweepPoint> ofArm =
          experiment.points().stream().filter(point -> names.get(point).equals(arm)).toList();
      Color colour = colours.of(ofArm.getFirst());
      double shift = gap * (i - (arms.size() - 1) / 2.0);
      Marker shape = SHAPES[members.indexOf(member(arm)) % SHAPES.length];
      List<SweepResult> points =
          drawn.stream().filter(result -> names.get(result.point()).equals(arm)).toList();
      String named = notes.legend(arm, ofArm);
      String entry = isByArm && named.equals(arm) ? "" : named;
      theory(points, Pen.line(colour, between(LINE_MOST, LINE_LEAST, share)));
      measured(
          entry,
          points,
          result -> isXLogarithmic ? x(result) * StrictMath.exp(shift) : x(result) + shift,
          colour,
          shape,
          (int) Math.round(between(POINT_MOST, POINT_LEAST, gap > 0 ? 0.5 : share)));
    }
  }

  /** Returns the distance between arms at one value, on the axis's scale; 0 if they never meet. */
  private double gap(List<SweepResult> drawn, boolean isLogarithmic, int arms) {
    double[] places =
        DoubleStream.of(values(drawn, this::x))
            .map(x -> isLogarithmic ? StrictMath.log(x) : x)
            .distinct()
            .toArray();
    if (places.length == drawn.size()) {
      return 0;
    }
    double nearest =
        IntStream.range(1, places.length)
            .mapToDouble(i -> places[i] - places[i - 1])
            .min()
            .orElse(1);
    double span = places[places.length - 1] - places[0];
    return Math.min(nearest / 2 / arms, span > 0 ? ARM_GAP * span : 1);
  }

  /** Returns an empty chart with the labels and limits of an experiment's axes. */
  static Chart chartOf(Axis x, Axis y) {
    Chart chart = new Chart(x.label(), y.label());
    chart.x().limit(x.min(), x.max());
    chart.y().limit(y.min(), y.max());
    return chart;
  }

  Chart chart() {
    return chart;
  }

  /** Returns the plot under a file name without extension. */
  Plot plot(String name) {
    return chart.tallPlot(name, yAxis.label());
  }

  /**
   * Names the series of each point: its arm, and the settings that vary at one x within that arm.
   *
   * @param isXMeasured whether each arm may reach its x values by a key of its own
   */
  static Map<SweepPoint, String> seriesNames(Experiment experiment, boolean isXMeasured) {
    return PointLabels.of(
        experiment,
        arm ->
            isXMeasured ? PointLabels.sweptBy(experiment, arm) : Optional.of(experiment.across()));
  }

  private static List<String> sweptTexts(Experiment experiment) {
    SweepKey key = experiment.across();
    List<SweepPoint> stating =
        experiment.points().stream().filter(point -> !point.setting(key).isEmpty()).toList();
    return stating.stream().noneMatch(point -> Double.isNaN(point.number(key)))
        ? List.of()
        : stating.stream().map(point -> point.setting(key)).distinct().toList();
  }

  /** Explains the marks, and counts the measured points that the plot cannot show. */
  private String title(List<SweepResult> all, List<SweepResult> drawn) {
    long shown =
        drawn.stream()
            .filter(result -> result.measured().runs() > 0)
            .filter(result -> xAxis.shows(x(result)) && yAxis.shows(result.measured().mean()))
            .count();
    long hidden = all.stream().filter(result -> result.measured().runs() > 0).count() - shown;
    boolean hasTheory = drawn.stream().anyMatch(result -> !Double.isNaN(result.theory()));
    boolean hasIntervals = drawn.stream().anyMatch(result -> !Double.isNaN(result.halfWidth()));
    return (hasTheory ? "points: measured" : "measured")
        + (hasIntervals ? ", with 95 % intervals over seeds" : "")
        + (hasTheory ? "; solid lines: theory" : "")
        + (hidden == 0
            ? ""
            : "; %d %s not shown".formatted(hidden, hidden == 1 ? "point" : "points"))
        + (all.stream().anyMatch(SweepResult::hasMissedRates) ? " (missed rates)" : "");
  }

  private void theory(List<SweepResult> points, Pen pen) {
    List<SweepResult> known =
        points.stream().filter(result -> !Double.isNaN(result.theory())).toList();
    chart.series(
        "",
        values(known, this::x),
        values(known, SweepResult::theory),
        known.size() == 1 ? pen.withPoints(DASH, (int) (4 * POINT_MOST)) : pen);
  }

  private void measured(
      String name,
      List<SweepResult> points,
      ToDoubleFunction<SweepResult> place,
      Color colour,
      Marker shape,
      int size) {
    List<SweepResult> run =
        points.stream().filter(result -> !Double.isNaN(result.measured().mean())).toList();
    if (run.isEmpty()) {
      return;
    }
    double[] xs = values(run, place);
    // Without a theory line, join the points to guide the eye.
    boolean isLed = run.stream().anyMatch(result -> !Double.isNaN(result.theory()));
    Pen pen = (isLed ? Pen.fill(colour) : Pen.dotted(colour)).withPoints(shape, size);
    chart.intervals(xs, values(run, SweepChart::low), values(run, SweepChart::high), colour);
    chart.series(name, xs, values(run, result -> result.measured().mean()), pen);
  }

  /** Returns the lower end of the interval, or the mean if there is no interval. */
  static double low(SweepResult result) {
    return Double.isNaN(result.low()) ? result.measured().mean() : result.low();
  }

  static double high(SweepResult result) {
    return Double.isNaN(result.high()) ? result.measured().mean() : result.high();
  }

  /** Returns the part of a label after the comma, which selects the marker shape. */
  private static String member(String arm) {
    int comma = arm.indexOf(',');
    return comma < 0 ? arm : arm.substring(comma + 1);
  }

  /** Returns NaN for a point that has no value on the x axis. */
  private double x(SweepResult result) {
    if (against.isPresent()) {
      return measuredXs.get(result.point());
    }
    int position =
        texts.indexOf(isByArm ? result.point().arm() : result.point().setting(experiment.across()));
    return position < 0 ? result.point().number(experiment.across()) : position;
  }

  /** Unless the file states the scale, it is logarithmic wherever that hides no point. */
  private boolean isXLogarithmic(List<SweepResult> all) {
    return texts.isEmpty()
        && experiment
            .axes()
            .isXLogarithmic()
            .orElseGet(
                () -> xAxis.isPositive() && all.stream().noneMatch(result -> x(result) <= 0));
  }

  private boolean isYLogarithmic(List<SweepResult> drawn) {
    DoubleSummaryStatistics centres =
        drawn.stream()
            .flatMapToDouble(result -> DoubleStream.of(result.measured().mean(), result.theory()))
            .filter(Double::isFinite)
            .summaryStatistics();
    return centres.getMin() > 0
        && yAxis.isPositive()
        && experiment
            .axes()
            .isYLogarithmic()
            .orElse(centres.getMax() > LINEAR_UP_TO * centres.getMin());
  }

  private static double between(double first, double last, double share) {
    return first + share * (last - first);
  }

  private static double[] values(List<SweepResult> points, ToDoubleFunction<SweepResult> number) {
    return points.stream().mapToDouble(number).toArray();
  }
}
