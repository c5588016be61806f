package dev.starling.ops.report;

import dev.starling.ops.report.ChartAxis.Range;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Line2D;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.AxesChartStyler;
import org.knowm.xchart.style.AxesChartStyler.TextAlignment;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Builder of a chart of lines, points, intervals and areas, in the style common to all plots: a
 * faint grid, no frame, and a legend below. A series whose name is empty has no legend entry.
 *
 * <p>XChart draws all but the legend and the x axis. Its logarithmic axis labels only powers of
 * ten, of which a sweep may span one or none. Not thread-safe.
 */
public final class Chart {
  /** A longer series is thinned evenly, keeping its first and its last point. */
  static final int MAX_POINTS = 1_000;

  /** The height of the x axis with its title, beyond XChart's padding. */
  private static final int FOOT = 40;

  private static final int TICK_LENGTH = 5;
  private static final int TICK_SPACING = 70;
  private static final int LABEL_DROP = 16;
  private static final int TITLE_DROP = 40;
  private static final int LABEL_GAP = 10;
  private static final int TALL_HEIGHT = 540;
  private static final int COLUMN_HEIGHT = 300;

  private final XYChart canvas =
      new XYChart(Plot.WIDTH, Plot.HEIGHT) {
        // {@link Plot} has painted it.
        @Override
        protected void paintBackground(Graphics2D graphics) {}
      };
  private final Legend legend = new Legend();
  private final List<Series> added = new ArrayList<>();
  private final ChartAxis x;
  private final ChartAxis y;

  /** A line or points, before thinning. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Series(String name, double[] xs, double[] ys, Pen pen) {}

  public Chart(String xTitle, String yTitle) {
    x = new ChartAxis(xTitle, false);
    y = new ChartAxis(yTitle, true);
    canvas.setYAxisTitle(yTitle);
    applyLook(canvas.getStyler());
    canvas.getStyler().setErrorBarsColorSeriesColor(true);
    canvas.getStyler().setXAxisTicksVisible(false).setXAxisTitleVisible(false);
  }

  /** Applies the style shared with heat maps. */
  static void applyLook(AxesChartStyler styler) {
    styler.setLocale(Locale.ROOT);
    styler.setChartBackgroundColor(Color.WHITE);
    styler.setPlotBackgroundColor(Color.WHITE);
    styler.setChartFontColor(Palette.INK);
    styler.setChartPadding(16);
    styler.setChartTitleFont(PlotText.TEXT);
    styler.setPlotBorderVisible(false);
    styler.setPlotMargin(0);
    // Slightly below 1, or the label of the lowest tick would be left out.
    styler.setPlotContentSize(0.99);
    styler.setYAxisTickMarkSpacingHint(50);
    styler.setPlotGridVerticalLinesVisible(false);
    styler.setPlotGridLinesColor(Palette.GRID);
    styler.setPlotGridLinesStroke(new BasicStroke(1));
    styler.setPlotTicksMarksVisible(false);
    styler.setAxisTickMarksColor(Palette.AXIS);
    styler.setAxisTickMarkLength(TICK_LENGTH);
    styler.setAxisTickLabelsFont(PlotText.SMALL);
    styler.setAxisTickLabelsColor(Palette.QUIET);
    styler.setYAxisLabelAlignment(TextAlignment.Right);
    styler.setAxisTitleFont(PlotText.TEXT);
    styler.setAxisTitlePadding(8);
    styler.setLegendVisible(false);
  }

  public ChartAxis x() {
    return x;
  }

  public ChartAxis y() {
    return y;
  }

  /** Returns the series that have points, in the order in which they were added. */
  public List<Series> allSeries() {
    return List.copyOf(added);
  }

  public String title() {
    return canvas.getTitle();
  }

  /** Sets the line above the chart. */
  public Chart title(String text) {
    canvas.setTitle(text);
    return this;
  }

  /** Adds a text-only legend entry. */
  Chart remark(String words) {
    legend.add(words, null);
    return this;
  }

  /** Adds a line or points, which both axes then span; does nothing without points. */
  public Chart series(String name, double[] xs, double[] ys, Pen pen) {
    if (xs.length > 0) {
      added.add(new Series(name, xs, ys, pen));
      x.include(xs);
      y.include(ys);
      boolean isInvisible = xs.length == 1 && pen.marker() == null;
      add(
          name,
          thinned(xs),
          thinned(ys),
          isInvisible ? pen.withPoints(SeriesMarkers.CIRCLE, 8) : pen);
    }
    return this;
  }

  /** Adds error bars, which the y axis then spans. */
  public Chart intervals(double[] xs, double[] lows, double[] highs, Color color) {
    y.include(highs).include(y.isLogarithmic() ? new double[0] : lows);
    // XChart's bars are symmetric, so they are drawn around invisible midpoints.
    double[] middles = new double[xs.length];
    double[] halves = new double[xs.length];
    for (int i = 0; i < xs.length; i++) {
      // An interval may reach 0, which a logarithmic axis cannot place.
      double low = y.isLogarithmic() && lows[i] <= 0 ? 1e-9 * highs[i] : lows[i];
      middles[i] = (highs[i] + low) / 2;
      halves[i] = (highs[i] - low) / 2;
    }
    style(canvas.addSeries(nextKey(), xs, middles, halves), Pen.fill(color));
    return this;
  }

  /** Shades the area between two curves. The axes do not grow for it. */
  public Chart band(String name, double[] xs, double[] lows, double[] highs, Color color) {
    if (xs.length > 1) {
      Pen pen = Pen.fill(Palette.faint(color));
      add(name, thereAndBack(xs, xs), thereAndBack(lows, highs), pen)
          .setXYSeriesRenderStyle(XYSeriesRenderStyle.PolygonArea)
          .setFillColor(pen.color());
    }
    return this;
  }

  /** Adds a histogram whose first bin begins at {@code start}, as one stepped polygon. */
  Chart bars(String name, double[] heights, double start, double width, Color color) {
    double[] xs = new double[4 * heights.length];
    double[] ys = new double[xs.length];
    for (int corner = 0; corner < xs.length; corner++) {
      int bin = corner / 4;
      xs[corner] = start + width * (bin + (corner % 4 < 2 ? 0.06 : 0.94));
      ys[corner] = corner % 4 == 0 || corner % 4 == 3 ? 0 : heights[bin];
    }
    x.include(xs).within(start, start + width * heights.length);
    y.include(ys).fromZero();
    legend.add(name, Pen.fill(Palette.faint(color)));
    style(canvas.addSeries(nextKey(), xs, ys), Pen.line(color, 1))
        .setXYSeriesRenderStyle(XYSeriesRenderStyle.PolygonArea)
        .setFillColor(Palette.faint(color));
    return this;
  }

  /** Adds a horizontal line across the data so far. */
  Chart level(String name, double value, Pen pen) {
    return series(name, x.data().ends(), new double[] {value, value}, pen);
  }

  /** Adds a vertical line across the y axis as it is now. */
  Chart vertical(String name, double at, Pen pen) {
    add(name, new double[] {at, at}, y.range().ends(), pen);
    return this;
  }

  /** Adds the line y = x across the data so far. */
  Chart diagonal(String name) {
    double[] ends = {
      Math.min(x.data().min(), y.data().min()), Math.max(x.data().max(), y.data().max())
    };
    return series(name, ends, ends, Pen.dashed(Palette.QUIET));
  }

  /** Finishes the chart as a plot of the default size. */
  public Plot plot(String name, String caption) {
    return plot(name, caption, Plot.HEIGHT);
  }

  /** Finishes the chart as a plot that has room for a long y title, and grows with its legend. */
  public Plot tallPlot(String name, String caption) {
    return plot(name, caption, TALL_HEIGHT + legend.height(Plot.WIDTH));
  }

  private Plot plot(String name, String caption, int height) {
    Range across = x.range();
    Range up = y.range();
    XYStyler styler = canvas.getStyler();
    styler.setXAxisLogarithmic(x.isLogarithmic()).setYAxisLogarithmic(y.isLogarithmic());
    styler.setXAxisMin(across.min()).setXAxisMax(across.max());
    styler.setYAxisMin(up.min()).setYAxisMax(up.max());
    styler.setYAxisDecimalPattern(y.pattern());
    // XChart puts the ticks on evenly spaced data, such as 0.07, 0.14, …, and not on round numbers.
    // Invisible points off any grid prevent it.
    add("", offGrid(across), offGrid(up), Pen.fill(Color.WHITE));
    return new Plot(name, caption, Plot.WIDTH, height, legend.below(this::paint))
        .withColumnFigure(
            legend.below(this::paintForPaper), COLUMN_HEIGHT + legend.height(Plot.COLUMN_WIDTH));
  }

  /** A paper has the title in its caption. */
  private void paintForPaper(Graphics2D graphics, int width, int height) {
    String title = title();
    canvas.setTitle("");
    String label =
        y.title()
            .replaceFirst("(?:final )?(.*), (mean|worst) (?:over the learners|learner)", "$2 $1");
    canvas.setYAxisTitle(label);
    // Shrinks a long title of the y axis until it fits.
    double room = (height - FOOT - 2.0 * LABEL_DROP) / new PlotText(label).width();
    canvas
        .getStyler()
        .setAxisTitleFont(
            PlotText.TEXT.deriveFont((float) Math.min(1, room) * PlotText.TEXT.getSize2D()));
    paint(graphics, width, height);
    canvas.getStyler().setAxisTitleFont(PlotText.TEXT);
    canvas.setYAxisTitle(y.title());
    canvas.setTitle(title);
  }

  private void paint(Graphics2D graphics, int width, int height) {
    canvas.paint(graphics, width, height - FOOT);
    double left = canvas.getScreenXFromChart(x.range().min());
    double right = canvas.getScreenXFromChart(x.range().max());
    double bottom = canvas.getScreenYFromChart(y.range().min());
    graphics.setStroke(new BasicStroke(1));
    graphics.setColor(Palette.AXIS);
    graphics.draw(new Line2D.Double(left, bottom, right, bottom));
    double free = 0;
    for (double tick : x.ticks(Math.max(2, (int) (right - left) / TICK_SPACING))) {
      double at = canvas.getScreenXFromChart(tick);
      graphics.setColor(Palette.AXIS);
      graphics.draw(new Line2D.Double(at, bottom, at, bottom + TICK_LENGTH));
      PlotText label = new PlotText(x.label(tick), PlotText.SMALL, Palette.QUIET);
      double start = Math.min(at - label.width() / 2, width - label.width());
      // Skip a label that would overlap the previous one, but keep its tick.
      if (start >= free) {
        label.paint(graphics, start, bottom + LABEL_DROP);
        free = start + label.width() + LABEL_GAP;
      }
    }
    new PlotText(x.title()).paintCentred(graphics, (left + right) / 2, bottom + TITLE_DROP);
  }

  private XYSeries add(String name, double[] xs, double[] ys, Pen pen) {
    if (!name.isEmpty()) {
      legend.add(name, pen);
    }
    XYSeries series = style(canvas.addSeries(nextKey(), xs, ys), pen);
    // XChart strokes each segment separately, which restarts the dashes and swells the SVG. A
    // smooth curve is one path, and looks the same where the points are dense.
    series.setSmooth(pen.stroke() != null && xs.length > (pen.isDashed() ? 20 : 100));
    return series;
  }

  /** XChart requires distinct names; the legend has the labels. */
  private String nextKey() {
    return "series " + canvas.getSeriesCollection().size();
  }

  private static XYSeries style(XYSeries series, Pen pen) {
    series.setLineColor(pen.color());
    series.setLineStyle(pen.stroke() == null ? SeriesLines.NONE : pen.stroke());
    series.setMarkerColor(pen.color());
    series.setMarker(pen.marker() == null ? SeriesMarkers.NONE : pen.marker());
    return series;
  }

  private static double[] offGrid(Range range) {
    double between = range.min() + (range.max() - range.min()) / Math.PI;
    return new double[] {range.min(), between, range.max()};
  }

  private static double[] thereAndBack(double[] there, double[] back) {
    double[] first = thinned(there);
    double[] second = thinned(back);
    return IntStream.range(0, 2 * first.length)
        .mapToDouble(i -> i < first.length ? first[i] : second[2 * first.length - 1 - i])
        .toArray();
  }

  private static double[] thinned(double[] values) {
    return values.length <= MAX_POINTS
        ? values
        : IntStream.range(0, MAX_POINTS)
            .mapToDouble(i -> values[(int) ((long) i * (values.length - 1) / (MAX_POINTS - 1))])
            .toArray();
  }
}
