package dev.starling.ops.report;

import dev.starling.ops.report.CurveChart.Pen;
import java.awt.Color;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.stream.IntStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Builder of a chart from plain coordinates, in the style of {@link CurveChart}. Both axes fit the
 * data. Not thread-safe.
 */
final class PointChart {
  private static final double MARGIN = 0.04;
  private static final int MAX_POINTS = 1_000;

  private final XYChart chart;
  private final Legend legend = new Legend();
  private final DoubleSummaryStatistics xs = new DoubleSummaryStatistics();
  private final DoubleSummaryStatistics ys = new DoubleSummaryStatistics();

  PointChart(String xTitle, String yTitle) {
    chart =
        new XYChartBuilder()
            .width(Plot.WIDTH)
            .height(Plot.HEIGHT)
            .xAxisTitle(xTitle)
            .yAxisTitle(yTitle)
            .build();
    CurveChart.applyLook(chart.getStyler());
    chart.getStyler().setXAxisTickMarkSpacingHint(70);
    chart.getStyler().setYAxisTickMarkSpacingHint(45);
  }

  /** Adds a line, thinned evenly if it has very many points; does nothing without points. */
  PointChart line(String name, double[] x, double[] y, Color color, Pen pen) {
    if (x.length > 0) {
      XYSeries series = add(x, y, color);
      series.setLineStyle(pen.stroke());
      series.setMarker(x.length == 1 ? SeriesMarkers.CIRCLE : SeriesMarkers.NONE);
      legend.line(name, color, pen.stroke());
    }
    return this;
  }

  /** Adds unconnected points of a diameter in pixels, which applies to all points of the chart. */
  PointChart dots(double[] x, double[] y, Color color, int diameter) {
    XYSeries series = add(x, y, color);
    series.setXYSeriesRenderStyle(XYSeriesRenderStyle.Scatter);
    series.setMarker(SeriesMarkers.CIRCLE);
    chart.getStyler().setMarkerSize(diameter);
    return this;
  }

  /** Marks one point, and draws a vertical line through it across the data added so far. */
  PointChart mark(String name, double x, double y, Color color) {
    dots(new double[] {x}, new double[] {y}, color, 10);
    return line(
        name, new double[] {x, x}, new double[] {ys.getMin(), ys.getMax()}, color, Pen.DOTTED);
  }

  /** Adds the line y = x across the data added so far. */
  PointChart diagonal(String name) {
    double[] ends = {Math.min(xs.getMin(), ys.getMin()), Math.max(xs.getMax(), ys.getMax())};
    return line(name, ends, ends, Palette.QUIET, Pen.DASHED);
  }

  /** Adds the line y = 0 across the data added so far. */
  PointChart zero(String name) {
    return line(
        name, new double[] {xs.getMin(), xs.getMax()}, new double[2], Palette.QUIET, Pen.DASHED);
  }

  Plot plot(String name, String caption) {
    // XChart puts the ticks on evenly spaced data, such as 0.07, 0.14, …, and not on round numbers.
    // An invisible point off that grid prevents it.
    add(offGrid(xs), offGrid(ys), Palette.QUIET).setMarker(SeriesMarkers.NONE);
    XYStyler styler = chart.getStyler();
    styler.setPlotContentSize(1 - MARGIN);
    styler.setXAxisDecimalPattern(pattern(xs));
    styler.setYAxisDecimalPattern(pattern(ys));
    return new Plot(
        name,
        caption,
        (graphics, width, height) -> {
          int plotHeight = height - legend.height(width);
          chart.paint(graphics, width, plotHeight);
          legend.paint(graphics, width, plotHeight);
        });
  }

  private static double[] offGrid(DoubleSummaryStatistics values) {
    return new double[] {values.getMin() + (values.getMax() - values.getMin()) / Math.PI};
  }

  /** Returns a format with enough decimals to tell the ticks apart. */
  private static String pattern(DoubleSummaryStatistics values) {
    double span = values.getMax() - values.getMin();
    int decimals = span > 0 ? 2 - (int) Math.floor(StrictMath.log10(span)) : 4;
    return decimals > 0 ? "#,##0." + "#".repeat(decimals) : "#,##0";
  }

  private XYSeries add(double[] allX, double[] allY, Color color) {
    double[] x = thinned(allX);
    double[] y = thinned(allY);
    Arrays.stream(x).forEach(xs);
    Arrays.stream(y).forEach(ys);
    XYSeries series = chart.addSeries("series " + chart.getSeriesMap().size(), x, y);
    series.setLineColor(color);
    series.setMarkerColor(color);
    return series;
  }

  /** Returns how many of {@code points} points a series shows. */
  static int shown(int points) {
    return Math.min(points, MAX_POINTS);
  }

  private static double[] thinned(double[] values) {
    return values.length <= MAX_POINTS
        ? values
        : IntStream.range(0, MAX_POINTS)
            .mapToDouble(i -> values[(int) ((long) i * (values.length - 1) / (MAX_POINTS - 1))])
            .toArray();
  }
}
