package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.SweepResult;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Plots one metric of an experiment against the swept value. Measurements are points with 95 %
 * confidence intervals, and theory is a line; without theory, a dotted line joins the points. In an
 * arm label such as "push, ln n", the part before the comma selects the colour and the part after
 * it the marker shape. Each arm is drawn slightly smaller than the previous one, so that coinciding
 * arms remain visible. Not thread-safe.
 */
final class SweepChart {
  /** Marker sizes and line widths decrease from the first arm to the last. */
  private static final double POINT_MOST = 11;

  private static final double POINT_LEAST = 7;
  private static final double LINE_MOST = 3.2;
  private static final double LINE_LEAST = 1.6;

  /** A metric whose max/min ratio exceeds this always gets a logarithmic axis. */
  private static final double LINEAR_UP_TO = 100;

  private static final Color[] COLOURS = {
    Palette.BLUE,
    Palette.VERMILLION,
    Palette.GREEN,
    Palette.PURPLE,
    Palette.ORANGE,
    Palette.SKY,
    Palette.INK
  };

  private static final Marker[] SHAPES = {
    SeriesMarkers.CIRCLE,
    SeriesMarkers.SQUARE,
    SeriesMarkers.TRIANGLE_UP,
    SeriesMarkers.DIAMOND,
    SeriesMarkers.TRIANGLE_DOWN,
    SeriesMarkers.CROSS,
    SeriesMarkers.PLUS
  };

  /** The style of one arm. */
  private record Pen(Color colour, Marker shape, float line) {}

  private final Experiment experiment;
  private final SweepCanvas canvas;

  /** The metric on the x axis; empty if that axis has the swept value. */
  private final Optional<SweptFigure> against;

  private final Map<SweepPoint, Double> measuredXs = new HashMap<>();
  private double largest = Double.NEGATIVE_INFINITY;
  private double least = Double.POSITIVE_INFINITY;

  private SweepChart(Experiment experiment, SweptFigure figure, List<SweepResult> results) {
    this.experiment = experiment;
    against = experiment.against().filter(other -> !other.equals(figure));
    results.stream()
        .filter(result -> against.equals(Optional.of(result.figure())))
        .forEach(result -> measuredXs.put(result.point(), result.measured().mean()));
    List<SweepResult> drawn =
        results.stream()
            .filter(result -> result.figure() == figure)
            .filter(result -> against.isEmpty() || Double.isFinite(x(result)))
            .filter(result -> x(result) > 0 || !experiment.scales().across())
            .sorted(Comparator.comparingDouble(this::x))
            .toList();
    boolean isMeasuredAlone = drawn.stream().allMatch(result -> Double.isNaN(result.theory()));
    canvas =
        new SweepCanvas(
            isMeasuredAlone
                ? "measured, with 95 % intervals over seeds"
                : "points: measured, with 95 % intervals over seeds; lines: theory",
            against.map(SweptFigure::title).orElse(experiment.across().title()),
            figure.title());
    // Keep the arms in file order, whatever x range each covers.
    Map<SweepPoint, String> names = seriesNames(experiment);
    List<String> arms =
        results.stream().map(result -> names.get(result.point())).distinct().toList();
    List<String> families = arms.stream().map(SweepChart::family).distinct().toList();
    List<String> members = arms.stream().map(SweepChart::member).distinct().toList();
    for (int i = 0; i < arms.size(); i++) {
      String arm = arms.get(i);
      double share = arms.size() == 1 ? 0.5 : i / (arms.size() - 1.0);
      Pen pen =
          new Pen(
              COLOURS[families.indexOf(family(arm)) % COLOURS.length],
              new SizedMarker(
                  SHAPES[members.indexOf(member(arm)) % SHAPES.length],
                  between(POINT_MOST, POINT_LEAST, share)),
              (float) between(LINE_MOST, LINE_LEAST, share));
      List<SweepResult> points =
          drawn.stream().filter(result -> names.get(result.point()).equals(arm)).toList();
      theory(arm, points, pen);
      measured(arm, points, pen);
    }
    fit(drawn);
  }

  /**
   * Builds the plot of one metric.
   *
   * @param name the file name, without extension
   * @param results the experiment's results; those of other metrics are ignored
   */
  static Plot plot(
      String name, Experiment experiment, SweptFigure figure, List<SweepResult> results) {
    SweepCanvas canvas = new SweepChart(experiment, figure, results).canvas;
    return new Plot(name, figure.title(), SweepCanvas.WIDTH, SweepCanvas.HEIGHT, canvas::paint);
  }

  /**
   * Names the series of each point: its arm, and the settings that vary at one x within that arm.
   */
  static Map<SweepPoint, String> seriesNames(Experiment experiment) {
    return PointLabels.of(experiment, point -> point.setting(experiment.across()));
  }

  private void theory(String arm, List<SweepResult> points, Pen pen) {
    List<SweepResult> known =
        points.stream().filter(result -> !Double.isNaN(result.theory())).toList();
    if (known.isEmpty()) {
      return;
    }
    XYSeries series =
        canvas.addSeries(
            arm + ", theory", values(known, this::x), values(known, SweepResult::theory));
    series.setLineColor(pen.colour());
    series.setLineStyle(new BasicStroke(pen.line()));
    series.setMarker(SeriesMarkers.NONE);
    series.setShowInLegend(false);
    known.forEach(result -> note(result.theory()));
  }

  private void measured(String arm, List<SweepResult> points, Pen pen) {
    List<SweepResult> run =
        points.stream().filter(result -> !Double.isNaN(result.measured().mean())).toList();
    if (run.isEmpty()) {
      return;
    }
    double[] xs = values(run, this::x);
    double[] means = values(run, result -> result.measured().mean());
    XYSeries series;
    if (run.stream().anyMatch(SweepResult::isClipped)) {
      clippedBars(arm, run, pen);
      series = canvas.addSeries(arm, xs, means);
    } else {
      series = canvas.addSeries(arm, xs, means, values(run, SweepChart::bar));
    }
    series.setLineColor(pen.colour());
    // Without a theory line, join the points to guide the eye.
    boolean isLed = run.stream().anyMatch(result -> !Double.isNaN(result.theory()));
    series.setLineStyle(isLed ? SeriesLines.NONE : SeriesLines.DOT_DOT);
    series.setMarker(pen.shape());
    series.setMarkerColor(pen.colour());
    for (SweepResult result : run) {
      note(result.measured().mean());
      note(high(result));
      if (against.isPresent()) {
        // This axis does not begin at 0.
        note(low(result));
      }
    }
  }

  /** Draws the error bars around invisible midpoints, since XChart's bars are symmetric. */
  private void clippedBars(String arm, List<SweepResult> run, Pen pen) {
    XYSeries bars =
        canvas.addSeries(
            arm + ", interval",
            values(run, this::x),
            values(run, result -> (high(result) + low(result)) / 2),
            values(run, result -> (high(result) - low(result)) / 2));
    bars.setLineColor(pen.colour());
    bars.setLineStyle(SeriesLines.NONE);
    bars.setMarker(SeriesMarkers.NONE);
    bars.setShowInLegend(false);
  }

  private static double low(SweepResult result) {
    if (Double.isNaN(result.low())) {
      return result.measured().mean();
    }
    // A logarithmic axis cannot place 0.
    return result.low() == 0 ? 1e-9 * result.high() : result.low();
  }

  private static double high(SweepResult result) {
    return Double.isNaN(result.high()) ? result.measured().mean() : result.high();
  }

  private static double bar(SweepResult result) {
    return Double.isNaN(result.halfWidth()) ? 0 : result.halfWidth();
  }

  /** Returns the part of a label before the comma, which selects the colour. */
  private static String family(String arm) {
    int comma = arm.indexOf(',');
    return comma < 0 ? arm : arm.substring(0, comma);
  }

  /** Returns the part of a label after the comma, which selects the marker shape. */
  private static String member(String arm) {
    int comma = arm.indexOf(',');
    return comma < 0 ? arm : arm.substring(comma + 1);
  }

  private double x(SweepResult result) {
    return against.isPresent()
        ? measuredXs.get(result.point())
        : result.point().number(experiment.across());
  }

  private void note(double y) {
    largest = Math.max(largest, y);
    least = Math.min(least, y);
  }

  private void fit(List<SweepResult> drawn) {
    double[] numbers = drawn.stream().mapToDouble(this::x).distinct().sorted().toArray();
    boolean isLogarithmic = experiment.scales().across();
    if (numbers.length > 0) {
      canvas.across(
          against.isEmpty() ? numbers : roundTicks(numbers, isLogarithmic), isLogarithmic);
    }
    if (least > 0 && (experiment.scales().up() || largest > LINEAR_UP_TO * least)) {
      canvas.upLogarithmic(least, largest);
    } else if (against.isPresent() && largest > least) {
      canvas.upFitted(least, largest);
    } else {
      canvas.upLinear(least, largest);
    }
  }

  /** Returns ticks that enclose measured values, which are given in ascending order. */
  private static double[] roundTicks(double[] values, boolean isLogarithmic) {
    double last = values[values.length - 1];
    if (isLogarithmic) {
      return IntStream.rangeClosed(
              Math.getExponent(values[0]), Math.getExponent(Math.nextDown(last)) + 1)
          .mapToDouble(exponent -> Math.scalb(1.0, exponent))
          .toArray();
    }
    return values[0] >= 0 && last > 0 ? SweepCanvas.ticksUpTo(last) : values;
  }

  private static double between(double first, double last, double share) {
    return first + share * (last - first);
  }

  private static double[] values(List<SweepResult> points, ToDoubleFunction<SweepResult> number) {
    return points.stream().mapToDouble(number).toArray();
  }

  /** A marker with its own size, since XChart has only one size per chart. */
  private static final class SizedMarker extends Marker {
    private final Marker shape;
    private final int size;

    SizedMarker(Marker shape, double size) {
      this.shape = shape;
      this.size = (int) Math.round(size);
    }

    @Override
    public void paint(Graphics2D graphics, double x, double y, int ignoredSize) {
      shape.paint(graphics, x, y, size);
    }
  }
}
