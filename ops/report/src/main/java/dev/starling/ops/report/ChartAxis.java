package dev.starling.ops.report;

import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** An axis of a {@link Chart}. It fits the data, with a margin, unless it has limits. */
public final class ChartAxis {
  /** The margin of a linear axis, as a share of the data's spread. */
  private static final double MARGIN = 0.04;

  private static final double LOGARITHMIC_MARGIN = 1.3;

  /** Leaves room for the label of a power of ten at the end of an axis. */
  private static final double LABEL_MARGIN = 1.05;

  private static final double LEAST_PLAIN = 1e-4;
  private static final double LARGEST_PLAIN = 1e6;

  private final String title;
  private final boolean isVertical;
  private final DoubleSummaryStatistics data = new DoubleSummaryStatistics();
  private boolean isLogarithmic;
  private Range bounds = new Range(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
  private OptionalDouble min = OptionalDouble.empty();
  private OptionalDouble max = OptionalDouble.empty();
  private double[] ticks = {};
  private List<String> categories = List.of();

  /** The ends of an axis, of which {@code min} is the smaller. */
  public record Range(double min, double max) {
    boolean contains(double value) {
      return value >= min && value <= max;
    }

    double[] ends() {
      return new double[] {min, max};
    }
  }

  ChartAxis(String title, boolean isVertical) {
    this.title = title;
    this.isVertical = isVertical;
  }

  public String title() {
    return title;
  }

  /** Sets the scale. Call before any data are added. */
  public ChartAxis logarithmic(boolean isOn) {
    isLogarithmic = isOn;
    return this;
  }

  boolean isLogarithmic() {
    return isLogarithmic;
  }

  /** Makes the axis span these values, as far as its scale can show them. */
  public ChartAxis include(double... values) {
    DoubleStream.of(values)
        .filter(value -> Double.isFinite(value) && (value > 0 || !isLogarithmic))
        .forEach(data);
    return this;
  }

  /** Keeps the axis from growing beyond these values, between which some data must lie. */
  public ChartAxis within(double least, double most) {
    bounds = new Range(least, most);
    return this;
  }

  /** Starts the axis at 0. */
  public ChartAxis fromZero() {
    return include(0).within(0, Double.POSITIVE_INFINITY);
  }

  /** Fixes the ends that are present, wherever the data lie. */
  public ChartAxis limit(OptionalDouble least, OptionalDouble most) {
    min = least;
    max = most;
    return this;
  }

  /** Puts the ticks of an x axis at these ascending values, instead of at round numbers. */
  public ChartAxis ticksAt(double... values) {
    ticks = values.clone();
    return include(values);
  }

  /** Lets the values 0, 1, 2 and so on of an x axis stand for texts. */
  public ChartAxis categories(List<String> texts) {
    categories = List.copyOf(texts);
    return ticksAt(IntStream.range(0, texts.size()).asDoubleStream().toArray())
        .limit(OptionalDouble.of(-0.5), OptionalDouble.of(texts.size() - 0.5));
  }

  /** Returns the ends for the data so far. A single limit beyond all data moves the other end. */
  public Range range() {
    Range fitted = isLogarithmic ? fitLogarithmic() : fitLinear();
    double low = min.orElse(Math.max(fitted.min, bounds.min));
    double high = max.orElse(Math.min(fitted.max, bounds.max));
    if (low < high) {
      return new Range(low, high);
    }
    double ratio = fitted.max / fitted.min;
    double span = fitted.max - fitted.min;
    return min.isPresent()
        ? new Range(low, isLogarithmic ? low * ratio : low + span)
        : new Range(isLogarithmic ? high / ratio : high - span, high);
  }

  /** Returns the extreme values so far. */
  Range data() {
    return data.getCount() == 0 ? new Range(1, 1) : new Range(data.getMin(), data.getMax());
  }

  /** Pads by a share of the data's spread, or of their size if they differ by rounding at most. */
  private Range fitLinear() {
    Range all = data();
    double size = Math.max(Math.abs(all.min), Math.abs(all.max));
    double spread = all.max - all.min;
    double margin = spread > 1e-6 * size ? MARGIN * spread : size > 0 ? MARGIN * size : 1;
    return new Range(all.min - margin, all.max + margin);
  }

  /** XChart labels only the powers of ten on a y axis, which therefore spans at least two. */
  private Range fitLogarithmic() {
    double low = StrictMath.log10(data().min / LOGARITHMIC_MARGIN);
    double high = StrictMath.log10(data().max * LOGARITHMIC_MARGIN);
    return isVertical && Math.floor(high) <= Math.ceil(low)
        ? new Range(power(Math.floor(low)) / LABEL_MARGIN, power(Math.ceil(high)) * LABEL_MARGIN)
        : new Range(power(low), power(high));
  }

  /** Returns the ticks of an x axis; if they are round numbers, about {@code count} at most. */
  double[] ticks(int count) {
    Range range = range();
    DoubleStream all = ticks.length > 0 ? DoubleStream.of(ticks) : roundTicks(range, count);
    return all.filter(range::contains).toArray();
  }

  /** Returns 1, 2 and 5 times the powers of ten, or on a linear axis the multiples of one such. */
  private DoubleStream roundTicks(Range range, int count) {
    if (isLogarithmic && range.max > 4 * range.min) {
      return roundNumbers(range.min, range.max);
    }
    double least = (range.max - range.min) / count;
    double step = roundNumbers(least, 10 * least).filter(each -> each >= least).min().orElseThrow();
    return LongStream.rangeClosed(Math.round(range.min / step), Math.round(range.max / step))
        .mapToDouble(multiple -> multiple * step);
  }

  private static DoubleStream roundNumbers(double from, double to) {
    return IntStream.rangeClosed(
            (int) Math.floor(StrictMath.log10(from)), (int) StrictMath.log10(to))
        .mapToDouble(ChartAxis::power)
        .flatMap(power -> DoubleStream.of(power, 2 * power, 5 * power));
  }

  String label(double tick) {
    return categories.isEmpty()
        ? new DecimalFormat(pattern(), DecimalFormatSymbols.getInstance(Locale.ROOT)).format(tick)
        : categories.get((int) tick);
  }

  /**
   * Returns plain decimal notation, or scientific notation for the decades of an extreme y axis.
   */
  String pattern() {
    boolean isExtreme = range().min < LEAST_PLAIN || range().max > LARGEST_PLAIN;
    return isVertical && isLogarithmic && isExtreme ? "0E0" : "#,##0.##########";
  }

  private static double power(double exponent) {
    return StrictMath.pow(10, exponent);
  }
}
