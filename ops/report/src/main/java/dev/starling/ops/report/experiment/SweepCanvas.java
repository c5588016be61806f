package dev.starling.ops.report.experiment;

import dev.starling.ops.report.Palette;
import dev.starling.sim.experiment.PlotAxes.Axis;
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
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler.LegendLayout;
import org.knowm.xchart.style.Styler.LegendPosition;
import org.knowm.xchart.style.XYStyler;

/**
 * The styled chart for an experiment's plot, whose axes fit the data unless they have limits. The x
 * axis is drawn here because XChart's logarithmic axis labels only powers of ten, of which a sweep
 * may span one or none. The legend is beside the plot, with one line per arm. Not thread-safe.
 */
final class SweepCanvas extends XYChart {
  static final int WIDTH = 960;
  static final int HEIGHT = 560;
  static final Font TEXT = new Font(Font.SANS_SERIF, Font.PLAIN, 14);

  /** Height of the x axis area below the plot, including its title. */
  static final int FOOT = 62;

  private static final int TICKS = 6;
  private static final int LEGEND_LINE = 26;
  private static final int TICK_LENGTH = 5;
  private static final int LABEL_DROP = 20;
  private static final int TITLE_DROP = 46;
  private static final int LABEL_GAP = 10;
  private static final Font TICK_TEXT = TEXT.deriveFont(13f);
  private static final String PLAIN = "#,##0.##########";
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

  private final Axis xAxis;
  private final Axis yAxis;
  private double[] ticks = {};
  private DoubleFunction<String> tickText = tick -> label(tick, PLAIN);

  SweepCanvas(String title, Axis xAxis, Axis yAxis) {
    super(new XYChartBuilder().width(WIDTH).height(HEIGHT).title(title).yAxisTitle(yAxis.label()));
    this.xAxis = xAxis;
    this.yAxis = yAxis;
    look(getStyler());
  }

  /** Returns the height of a plot that has room for these entries in its legend. */
  static int heightFor(Collection<String> legend) {
    long lines = legend.stream().flatMap(String::lines).count();
    return (int) Math.max(HEIGHT, LEGEND_LINE * lines + 2 * FOOT);
  }

  /**
   * Configures an x axis with a tick at each swept value.
   *
   * @param numbers in ascending order, at least one
   * @param isLogarithmic requires all values to be above 0
   */
  void across(double[] numbers, boolean isLogarithmic) {
    Range range = setRange(numbers[0], numbers[numbers.length - 1], isLogarithmic);
    ticks = DoubleStream.of(numbers).filter(range::contains).toArray();
  }

  /** Configures an x axis with round ticks, for measured values. */
  void acrossMeasured(double least, double largest, boolean isLogarithmic) {
    Range range = setRange(least, largest, isLogarithmic);
    DoubleStream round = DoubleStream.of(roundTicks(range.min(), range.max()));
    if (isLogarithmic && range.max() > 4 * range.min()) {
      round =
          IntStream.rangeClosed(
                  (int) Math.floor(StrictMath.log10(range.min())),
                  (int) StrictMath.log10(range.max()))
              .mapToDouble(exponent -> StrictMath.pow(10, exponent))
              .flatMap(power -> DoubleStream.of(power, 2 * power, 5 * power));
    }
    ticks = round.filter(range::contains).toArray();
  }

  /** Configures an x axis on which the values 0, 1, 2 and so on stand for texts. */
  void acrossTexts(List<String> texts) {
    across(IntStream.range(0, texts.size()).asDoubleStream().toArray(), false);
    getStyler().setXAxisMin(-0.5);
    getStyler().setXAxisMax(texts.size() - 0.5);
    tickText = tick -> texts.get((int) tick);
  }

  private Range setRange(double least, double largest, boolean isLogarithmic) {
    // Pad the range, or the outermost points would lie on the frame.
    Range range =
        (isLogarithmic ? new Range(least / 1.3, largest * 1.3) : Range.around(least, largest, 0.05))
            .limitedBy(xAxis, isLogarithmic);
    getStyler().setXAxisLogarithmic(isLogarithmic);
    getStyler().setXAxisMin(range.min());
    getStyler().setXAxisMax(range.max());
    return range;
  }

  /** Returns the multiples of 1, 2 or 5 times a power of ten in a range, at least two. */
  static double[] roundTicks(double min, double max) {
    double power = StrictMath.pow(10, Math.floor(StrictMath.log10((max - min) / TICKS)));
    double step =
        DoubleStream.of(1, 2, 5)
            .map(factor -> factor * power)
            .filter(each -> each * TICKS >= max - min)
            .findFirst()
            .orElse(10 * power);
    return LongStream.rangeClosed((long) Math.ceil(min / step), (long) Math.floor(max / step))
        .mapToDouble(k -> k * step)
        .toArray();
  }

  /** Configures a linear y axis around the given range, which need not include 0. */
  void upLinear(double least, double largest) {
    Range range = Range.around(least, largest, 0.08).limitedBy(yAxis, false);
    getStyler().setYAxisMin(range.min());
    getStyler().setYAxisMax(range.max());
  }

  /**
   * Configures a logarithmic y axis that, without limits, includes at least two powers of ten. Both
   * arguments must be above 0.
   */
  void upLogarithmic(double least, double largest) {
    double bottom = least / LOGARITHMIC_ROOM;
    double top = largest * LOGARITHMIC_ROOM;
    if (Math.floor(StrictMath.log10(top)) <= Math.ceil(StrictMath.log10(bottom))) {
      bottom = StrictMath.pow(10, Math.floor(StrictMath.log10(bottom))) / LABEL_ROOM;
      top = StrictMath.pow(10, Math.ceil(StrictMath.log10(top))) * LABEL_ROOM;
    }
    Range range = new Range(bottom, top).limitedBy(yAxis, true);
    getStyler().setYAxisLogarithmic(true);
    getStyler().setYAxisMin(range.min());
    getStyler().setYAxisMax(range.max());
    getStyler().setYAxisDecimalPattern(tickPattern(range.min(), range.max()));
  }

  /** The ends of an axis, of which {@code min} is the smaller. */
  private record Range(double min, double max) {
    /**
     * Pads values by a share of their spread, or of their size if they differ by rounding at most.
     */
    static Range around(double least, double largest, double share) {
      double size = Math.max(Math.abs(least), Math.abs(largest));
      double margin =
          largest - least > 1e-6 * size ? share * (largest - least) : size > 0 ? share * size : 1;
      return new Range(least - margin, largest + margin);
    }

    /** Applies the stated limits. A single limit beyond all data moves the range with it. */
    Range limitedBy(Axis axis, boolean isLogarithmic) {
      double low = axis.min().orElse(min);
      double high = axis.max().orElse(max);
      if (low < high) {
        return new Range(low, high);
      }
      return axis.min().isPresent()
          ? new Range(low, isLogarithmic ? low * max / min : low + max - min)
          : new Range(isLogarithmic ? high * min / max : high - max + min, high);
    }

    boolean contains(double value) {
      return value >= min && value <= max;
    }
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
      TextLayout label = new TextLayout(tickText.apply(tick), TICK_TEXT, MEASURE);
      double start = x - label.getAdvance() / 2;
      // Skip a label that would overlap the previous one, but keep its tick.
      if (start >= free) {
        write(graphics, label, Palette.QUIET, start, bottom + LABEL_DROP);
        free = start + label.getAdvance() + LABEL_GAP;
      }
    }
    TextLayout title = new TextLayout(xAxis.label(), TEXT, MEASURE);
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
