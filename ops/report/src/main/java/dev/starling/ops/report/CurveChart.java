package dev.starling.ops.report;

import dev.starling.metrics.MetricsRow;
import dev.starling.summary.Spread;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.AxesChartStyler.TextAlignment;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Builder of line charts over metrics rows, in the style common to all plots: axes with units, a
 * faint grid, a legend below the plot area, and no frame. Rows that lack a value are skipped. More
 * than {@value #POINTS_MAX} rows are downsampled evenly, keeping the first and the last. Not
 * thread-safe.
 */
final class CurveChart {
  static final Font TEXT = new Font(Font.SANS_SERIF, Font.PLAIN, 14);
  private static final String TICKS = "#,##0.####";
  private static final String POWERS = "0E0";
  private static final int MAX_DECADES = 5;
  private static final int POINTS_MAX = 600;

  /** Line style, so that lines are never distinguished by colour alone. */
  enum Pen {
    /** The main curve. */
    BOLD(2.6f, 0, 0),
    /** A main curve, when there are more of them than easily distinguishable colours. */
    BROKEN(2.6f, 11, 6),
    /** A secondary curve. */
    THIN(1.4f, 0, 0),
    /** A reference line: a baseline, prediction or target. */
    DASHED(1.8f, 8, 5),
    /** A second reference line. */
    DOTTED(2.0f, 2, 4);

    private final float width;
    private final float on;
    private final float off;

    Pen(float width, float on, float off) {
      this.width = width;
      this.on = on;
      this.off = off;
    }

    /** Returns the style of the {@code index}-th run in a comparison. */
    static Pen ofRun(int index) {
      return index % Palette.RUNS.size() < Palette.RUNS.size() / 2 ? BOLD : BROKEN;
    }

    private boolean isDashed() {
      return on > 0;
    }

    BasicStroke stroke() {
      return new BasicStroke(
          width,
          this == DASHED || this == BROKEN ? BasicStroke.CAP_BUTT : BasicStroke.CAP_ROUND,
          BasicStroke.JOIN_ROUND,
          10,
          isDashed() ? new float[] {on, off} : null,
          0);
    }
  }

  private final XAxis axis;
  private final Scale scale;
  private final XYChart chart;
  private final Legend legend = new Legend();
  private final double xMax;
  private int curves;
  private double yMin = Double.POSITIVE_INFINITY;
  private double yMax = Double.NEGATIVE_INFINITY;

  CurveChart(XAxis axis, String yTitle, List<MetricsRow> rows) {
    this.axis = axis;
    double last = rows.stream().mapToDouble(axis::of).max().orElse(0);
    this.scale = axis == XAxis.BYTES ? Scale.ofBytes(last) : Scale.PLAIN;
    this.xMax = last / scale.divisor();
    this.chart =
        new XYChartBuilder().width(Plot.WIDTH).height(Plot.HEIGHT).yAxisTitle(yTitle).build();
    XYStyler styler = chart.getStyler();
    applyLook(styler);
    styler.setDefaultSeriesRenderStyle(XYSeriesRenderStyle.Line);
    styler.setXAxisMin(0.0);
    // Extend slightly past the last point: XChart spaces its ticks evenly, even at non-round
    // values.
    styler.setXAxisMax(xMax > 0 ? 1.002 * xMax : 1);
  }

  /** Applies the style shared by line charts and heat maps. */
  static void applyLook(AxesChartStyler styler) {
    styler.setLocale(Locale.ROOT);
    styler.setBaseFont(TEXT);
    styler.setChartBackgroundColor(Color.WHITE);
    styler.setPlotBackgroundColor(Color.WHITE);
    styler.setChartFontColor(Palette.INK);
    styler.setChartPadding(16);
    styler.setChartTitleVisible(false);
    styler.setPlotBorderVisible(false);
    styler.setPlotMargin(0);
    styler.setPlotContentSize(0.99);
    styler.setXAxisTickMarkSpacingHint(90);
    styler.setYAxisTickMarkSpacingHint(60);
    styler.setXAxisDecimalPattern(TICKS);
    styler.setYAxisDecimalPattern(TICKS);
    styler.setPlotGridVerticalLinesVisible(false);
    styler.setPlotGridLinesColor(Palette.GRID);
    styler.setPlotGridLinesStroke(new BasicStroke(1));
    styler.setPlotTicksMarksVisible(false);
    styler.setAxisTickMarksColor(Palette.AXIS);
    styler.setAxisTickMarksStroke(new BasicStroke(1));
    styler.setAxisTickMarkLength(5);
    styler.setAxisTickLabelsFont(TEXT.deriveFont(13f));
    styler.setAxisTickLabelsColor(Palette.QUIET);
    styler.setYAxisLabelAlignment(TextAlignment.Right);
    styler.setAxisTitleFont(TEXT);
    styler.setAxisTitlePadding(8);
    styler.setLegendVisible(false);
    styler.setAntiAlias(true);
  }

  /** Shades the min-max range of each row, and adds a legend entry. */
  CurveChart band(
      String name, List<MetricsRow> rows, Function<MetricsRow, Spread> spread, Color color) {
    legend.area(name, Palette.faint(color));
    return shade(rows, spread, color);
  }

  /** Shades the min-max range of each row, without a legend entry. */
  CurveChart shade(List<MetricsRow> rows, Function<MetricsRow, Spread> spread, Color color) {
    List<MetricsRow> points = points(rows, row -> spread.apply(row) == null ? null : 0.0);
    if (points.size() < 2) {
      return this;
    }
    int count = points.size();
    double[] xs = new double[2 * count];
    double[] ys = new double[2 * count];
    for (int i = 0; i < count; i++) {
      int back = 2 * count - 1 - i;
      xs[i] = x(points.get(i));
      xs[back] = xs[i];
      ys[i] = note(spread.apply(points.get(i)).min());
      ys[back] = note(spread.apply(points.get(i)).max());
    }
    XYSeries series = addSeries(xs, ys);
    series.setXYSeriesRenderStyle(XYSeriesRenderStyle.PolygonArea);
    series.setFillColor(Palette.faint(color));
    series.setLineStyle(SeriesLines.NONE);
    series.setMarker(SeriesMarkers.NONE);
    return this;
  }

  /** Adds a text-only legend entry. */
  CurveChart remark(String words) {
    legend.note(words);
    return this;
  }

  /**
   * Adds a curve with one value per row.
   *
   * @param name the legend label; empty for a curve that a {@link #remark} explains
   */
  CurveChart line(
      String name,
      List<MetricsRow> rows,
      Function<MetricsRow, Double> value,
      Color color,
      Pen pen) {
    List<MetricsRow> points = points(rows, value);
    if (!points.isEmpty()) {
      curves++;
      add(
          name,
          points.stream().mapToDouble(this::x).toArray(),
          points.stream().mapToDouble(row -> note(value.apply(row))).toArray(),
          color,
          pen);
    }
    return this;
  }

  /** Adds a horizontal reference line, unless {@code value} is null. */
  CurveChart level(String name, Double value, Color color, Pen pen) {
    if (value != null) {
      note(value);
      add(name, new double[] {0, xMax}, new double[] {value, value}, color, pen);
    }
    return this;
  }

  /** Adds vertical marker lines at {@code xs}. Call after the y range is set. */
  CurveChart marks(String name, List<Double> xs) {
    double top = chart.getStyler().getYAxisMax();
    for (double x : xs) {
      XYSeries series = addSeries(new double[] {x, x}, new double[] {0, top});
      series.setLineColor(Palette.QUIET);
      series.setLineStyle(Pen.THIN.stroke());
      series.setMarker(SeriesMarkers.NONE);
    }
    if (!xs.isEmpty()) {
      legend.line(name, Palette.QUIET, Pen.THIN.stroke());
    }
    return this;
  }

  /** Sets the y range. */
  CurveChart range(double min, double max) {
    chart.getStyler().setYAxisMin(min);
    chart.getStyler().setYAxisMax(max);
    return this;
  }

  /** Starts the y axis at 0, with some headroom. */
  CurveChart fromZero() {
    return range(0, yMax > 0 ? 1.08 * yMax : 1);
  }

  /** Starts the y axis at 0 and caps it at {@code most}, clipping higher values. */
  CurveChart fromZero(double most) {
    return range(0, Math.min(most, yMax > 0 ? 1.08 * yMax : 1));
  }

  /** Fits the y range to the data, with a small margin. */
  CurveChart fitted() {
    return fitted(Double.POSITIVE_INFINITY);
  }

  /** Fits the y range to the data, with a small margin that ends at {@code most}. */
  CurveChart fitted(double most) {
    double span = yMax > yMin ? yMax - yMin : Math.max(Math.abs(yMax), 1);
    return range(
        yMin >= 0 ? Math.max(0, yMin - 0.06 * span) : yMin - 0.06 * span,
        Math.min(most, yMax + 0.06 * span));
  }

  /**
   * Makes the y axis logarithmic over at most {@value #MAX_DECADES} whole decades, clipping lower
   * values. All values must be above 0.
   */
  CurveChart logarithmic() {
    chart.getStyler().setYAxisLogarithmic(true);
    chart.getStyler().setYAxisDecimalPattern(POWERS);
    int high = (int) Math.ceil(StrictMath.log10(yMax));
    int low = Math.max((int) Math.floor(StrictMath.log10(yMin)), high - MAX_DECADES);
    return range(StrictMath.pow(10, low), StrictMath.pow(10, Math.max(high, low + 1)));
  }

  /** Returns true if no curve has a point; reference lines do not count. */
  boolean isEmpty() {
    return curves == 0;
  }

  Plot plot(String name, String caption) {
    String title =
        switch (axis) {
          case SECONDS -> "run time (s)";
          case UPDATES -> "updates per learner";
          case BYTES -> "total gossip traffic (" + scale.unit() + ")";
        };
    chart.setXAxisTitle(title);
    return new Plot(
        name,
        caption,
        (graphics, width, height) -> {
          int plotHeight = height - legend.height(width);
          chart.paint(graphics, width, plotHeight);
          legend.paint(graphics, width, plotHeight);
        });
  }

  private double x(MetricsRow row) {
    return axis.of(row) / scale.divisor();
  }

  private void add(String name, double[] xs, double[] ys, Color color, Pen pen) {
    XYSeries series = addSeries(xs, ys);
    series.setLineColor(color);
    series.setLineStyle(pen.stroke());
    series.setMarker(xs.length == 1 ? SeriesMarkers.CIRCLE : SeriesMarkers.NONE);
    series.setMarkerColor(color);
    // XChart strokes each segment separately, which breaks dash patterns; a smooth curve is one
    // path.
    series.setSmooth(pen.isDashed());
    if (!name.isEmpty()) {
      legend.line(name, color, pen.stroke());
    }
  }

  /** Adds a series under a generated unique name, as XChart requires; the legend has the labels. */
  private XYSeries addSeries(double[] xs, double[] ys) {
    return chart.addSeries("series " + chart.getSeriesMap().size(), xs, ys);
  }

  private double note(double y) {
    yMin = Math.min(yMin, y);
    yMax = Math.max(yMax, y);
    return y;
  }

  private static List<MetricsRow> points(
      List<MetricsRow> rows, Function<MetricsRow, Double> value) {
    List<MetricsRow> known = rows.stream().filter(row -> value.apply(row) != null).toList();
    if (known.size() <= POINTS_MAX) {
      return known;
    }
    return IntStream.range(0, POINTS_MAX)
        .map(i -> (int) ((long) i * (known.size() - 1) / (POINTS_MAX - 1)))
        .mapToObj(known::get)
        .toList();
  }
}
