package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.font.FontRenderContext;
import java.awt.font.TextLayout;
import java.awt.geom.AffineTransform;
import java.awt.geom.Line2D;
import java.awt.geom.Rectangle2D;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.XYStyler;

/**
 * The styled chart for an experiment's plot, with x ticks at the swept values. The x axis is drawn
 * here because XChart's logarithmic axis labels only powers of ten, of which a sweep may span one
 * or none. The legend is beside the plot, with one line per arm. Not thread-safe.
 */
final class SweepCanvas extends XYChart {
  static final int WIDTH = 960;
  static final int HEIGHT = 560;
  static final Font TEXT = new Font(Font.SANS_SERIF, Font.PLAIN, 14);

  /** Height of the x axis area below the plot, including its title. */
  static final int FOOT = 62;

  private static final int TICKS = 6;
  private static final int TICK_LENGTH = 5;
  private static final int LABEL_DROP = 20;
  private static final int TITLE_DROP = 46;
  private static final int LABEL_GAP = 10;
  private static final Font TICK_TEXT = TEXT.deriveFont(13f);
  private static final String PLAIN = "#,##0.####";
  private static final String POWERS = "0E0";
  private static final double LEAST_PLAIN = 1e-4;
  private static final double LARGEST_PLAIN = 1e6;

  /**
   * Padding factor around the extreme values; {@link #LABEL_ROOM} pads for a label at an axis end.
   */
  private static final double LOGARITHMIC_ROOM = 1.4;

  private static final double LABEL_ROOM = 1.05;
  private static final FontRenderContext MEASURE =
      new FontRenderContext(new AffineTransform(), true, true);

  private final String xTitle;
  private double[] ticks = {};

  SweepCanvas(String title, String xTitle, String yTitle) {
    super(new XYChartBuilder().width(WIDTH).height(HEIGHT).title(title).yAxisTitle(yTitle));
    this.xTitle = xTitle;
    look(getStyler());
  }

  /**
   * Configures the x axis.
   *
   * @param numbers the swept values in ascending order, at least one
   * @param isLogarithmic requires all values to be above 0
   */
  void across(double[] numbers, boolean isLogarithmic) {
    ticks = numbers.clone();
    double left = numbers[0];
    double right = numbers[numbers.length - 1];
    // Pad the range, or the outermost points would lie on the frame.
    double margin = right > left ? 0.05 * (right - left) : 1;
    getStyler().setXAxisLogarithmic(isLogarithmic);
    getStyler().setXAxisMin(isLogarithmic ? left / 1.3 : left - margin);
    getStyler().setXAxisMax(isLogarithmic ? right * 1.3 : right + margin);
  }

  /** Returns multiples of 1, 2 or 5 times a power of ten, from 0 to at least {@code end}. */
  static double[] ticksUpTo(double end) {
    double power = StrictMath.pow(10, Math.floor(StrictMath.log10(end / TICKS)));
    double step =
        DoubleStream.of(1, 2, 5)
            .map(factor -> factor * power)
            .filter(each -> each * TICKS >= end)
            .findFirst()
            .orElse(10 * power);
    return IntStream.rangeClosed(0, (int) Math.ceil(end / step))
        .mapToDouble(k -> k * step)
        .toArray();
  }

  /** Configures a linear y axis around the given range, which need not include 0. */
  void upFitted(double least, double largest) {
    double margin = largest > least ? 0.08 * (largest - least) : 1;
    getStyler().setYAxisMin(least - margin);
    getStyler().setYAxisMax(largest + margin);
  }

  /** Configures a linear y axis that starts at 0, or at {@code least} if that is negative. */
  void upLinear(double least, double largest) {
    double bottom = Math.min(0, 1.08 * least);
    double top = largest > bottom ? 1.08 * largest : bottom + 1;
    getStyler().setYAxisMin(bottom - 0.03 * (top - bottom));
    getStyler().setYAxisMax(top);
  }

  /**
   * Configures a logarithmic y axis that includes at least two powers of ten. Both arguments must
   * be above 0.
   */
  void upLogarithmic(double least, double largest) {
    double bottom = least / LOGARITHMIC_ROOM;
    double top = largest * LOGARITHMIC_ROOM;
    if (Math.floor(StrictMath.log10(top)) <= Math.ceil(StrictMath.log10(bottom))) {
      bottom = StrictMath.pow(10, Math.floor(StrictMath.log10(bottom))) / LABEL_ROOM;
      top = StrictMath.pow(10, Math.ceil(StrictMath.log10(top))) * LABEL_ROOM;
    }
    getStyler().setYAxisLogarithmic(true);
    getStyler().setYAxisMin(bottom);
    getStyler().setYAxisMax(top);
    getStyler().setYAxisDecimalPattern(tickPattern(bottom, top));
  }

  /** Returns plain decimal notation, or scientific notation for very small or large ranges. */
  static String tickPattern(double bottom, double top) {
    return bottom < LEAST_PLAIN || top > LARGEST_PLAIN ? POWERS : PLAIN;
  }

  @Override
  public void paint(Graphics2D graphics, int width, int height) {
    super.paint(graphics, width, height - FOOT);
    // Restore the height: XChart adopts the size of the last paint call.
    setHeight(height);
    graphics.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    graphics.setColor(Color.WHITE);
    graphics.fill(new Rectangle2D.Double(0, height - FOOT, width, FOOT));
    double left = getScreenXFromChart(getStyler().getXAxisMin());
    double right = getScreenXFromChart(getStyler().getXAxisMax());
    double bottom = getScreenYFromChart(getStyler().getYAxisMin());
    graphics.setStroke(new BasicStroke(1));
    graphics.setColor(Palette.AXIS);
    graphics.draw(new Line2D.Double(left, bottom, right, bottom));
    double free = Double.NEGATIVE_INFINITY;
    for (double tick : ticks) {
      double x = getScreenXFromChart(tick);
      graphics.setColor(Palette.AXIS);
      graphics.draw(new Line2D.Double(x, bottom, x, bottom + TICK_LENGTH));
      TextLayout label = new TextLayout(label(tick, PLAIN), TICK_TEXT, MEASURE);
      double start = x - label.getAdvance() / 2;
      // Skip a label that would overlap the previous one, but keep its tick.
      if (start >= free) {
        write(graphics, label, Palette.QUIET, start, bottom + LABEL_DROP);
        free = start + label.getAdvance() + LABEL_GAP;
      }
    }
    TextLayout title = new TextLayout(xTitle, TEXT, MEASURE);
    double middle = (left + right) / 2;
    write(graphics, title, Palette.INK, middle - title.getAdvance() / 2, bottom + TITLE_DROP);
  }

  private static void write(
      Graphics2D graphics, TextLayout words, Color colour, double x, double baseLine) {
    graphics.setColor(colour);
    graphics.fill(words.getOutline(AffineTransform.getTranslateInstance(x, baseLine)));
  }

  static String label(double number, String pattern) {
    return new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT)).format(number);
  }

  private static void look(XYStyler styler) {
    styler.setLocale(Locale.ROOT);
    styler.setBaseFont(TEXT);
    styler.setChartBackgroundColor(Color.WHITE);
    styler.setPlotBackgroundColor(Color.WHITE);
    styler.setChartFontColor(Palette.INK);
    styler.setChartPadding(16);
    styler.setChartTitleFont(TEXT);
    styler.setChartTitleBoxVisible(false);
    styler.setPlotMargin(0);
    styler.setPlotContentSize(1);
    styler.setPlotGridVerticalLinesVisible(false);
    styler.setPlotBorderVisible(false);
    styler.setPlotGridLinesColor(Palette.GRID);
    styler.setPlotGridLinesStroke(new BasicStroke(1));
    styler.setXAxisTicksVisible(false);
    styler.setXAxisTitleVisible(false);
    styler.setYAxisTickMarkSpacingHint(50);
    styler.setAxisTickMarksColor(Palette.AXIS);
    styler.setAxisTickLabelsFont(TICK_TEXT);
    styler.setAxisTickLabelsColor(Palette.QUIET);
    styler.setAxisTitleFont(TEXT);
    styler.setAxisTitlePadding(8);
    styler.setErrorBarsColorSeriesColor(true);
    styler.setLegendPosition(LegendPosition.OutsideE);
    styler.setLegendLayout(LegendLayout.Vertical);
    styler.setLegendBorderColor(Color.WHITE);
    styler.setLegendFont(TEXT);
    styler.setYAxisDecimalPattern(PLAIN);
    styler.setAntiAlias(true);
  }
}
