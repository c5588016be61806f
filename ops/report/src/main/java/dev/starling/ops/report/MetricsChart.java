package dev.starling.ops.report;

import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import java.awt.Color;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Feeds a {@link Chart} from metrics rows, skipping those that lack a value. Not thread-safe. */
final class MetricsChart {
  private static final List<String> BYTE_UNITS = List.of("bytes", "kB", "MB", "GB", "TB");

  private final Chart chart;
  private final XAxis axis;
  private final ToDoubleFunction<MetricsRow> position;
  private final double factor;
  private List<MetricsRow> rows;
  private boolean hasCurve;

  /**
   * @param factor converts a value to the unit of the y axis
   * @param rows all rows, which the x axis spans
   */
  MetricsChart(XAxis axis, String yTitle, double factor, List<MetricsRow> rows) {
    this.axis = axis;
    this.factor = factor;
    this.rows = rows;
    double last = rows.stream().mapToDouble(axis::of).max().orElse(0);
    int thousands = axis == XAxis.BYTES ? (int) StrictMath.log10(Math.max(1, last)) / 3 : 0;
    int unit = Math.min(thousands, BYTE_UNITS.size() - 1);
    double divisor = StrictMath.pow(1000, unit);
    position = row -> axis.of(row) / divisor;
    String xTitle =
        switch (axis) {
          case SECONDS -> "run time (s)";
          case UPDATES -> "updates per learner";
          case BYTES -> "total gossip traffic (" + BYTE_UNITS.get(unit) + ")";
        };
    chart = new Chart(xTitle, yTitle);
    chart.x().fromZero().include(last / divisor);
    chart.y().within(0, Double.POSITIVE_INFINITY);
  }

  Chart chart() {
    return chart;
  }

  /** Takes the following curves from these rows. */
  MetricsChart from(List<MetricsRow> ofRun) {
    rows = ofRun;
    return this;
  }

  /** Shades the range between two columns. */
  MetricsChart band(String name, MetricsColumn min, MetricsColumn max, Color color) {
    return band(name, row -> row.number(min), row -> row.number(max), color);
  }

  /** Adds the band and the median of a user's metric. */
  MetricsChart custom(String metric) {
    Function<Function<Spread, Double>, Function<MetricsRow, Double>> part =
        figure -> row -> Optional.ofNullable(row.custom().get(metric)).map(figure).orElse(null);
    chart.y().within(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
    return band("all learners", part.apply(Spread::min), part.apply(Spread::max), Palette.BLUE)
        .line("median learner", Pen.bold(Palette.BLUE), part.apply(Spread::median));
  }

  private MetricsChart band(
      String name,
      Function<MetricsRow, Double> min,
      Function<MetricsRow, Double> max,
      Color color) {
    List<MetricsRow> known =
        rows.stream().filter(row -> min.apply(row) != null && max.apply(row) != null).toList();
    double[] lows = known.stream().mapToDouble(row -> factor * min.apply(row)).toArray();
    double[] highs = known.stream().mapToDouble(row -> factor * max.apply(row)).toArray();
    chart.band(name, known.stream().mapToDouble(position).toArray(), lows, highs, color);
    chart.y().include(lows).include(highs);
    return this;
  }

  /** Adds a curve of the first of these columns that has a value in each row. */
  MetricsChart line(String name, Pen pen, MetricsColumn... columns) {
    return line(
        name,
        pen,
        row ->
            Stream.of(columns).map(row::number).filter(Objects::nonNull).findFirst().orElse(null));
  }

  private MetricsChart line(String name, Pen pen, Function<MetricsRow, Double> number) {
    DoubleStream.Builder xs = DoubleStream.builder();
    DoubleStream.Builder ys = DoubleStream.builder();
    for (MetricsRow row : rows) {
      Double value = number.apply(row);
      if (value != null) {
        hasCurve = true;
        xs.add(position.applyAsDouble(row));
        ys.add(factor * value);
      }
    }
    chart.series(name, xs.build().toArray(), ys.build().toArray(), pen);
    return this;
  }

  /** Adds a reference line, unless {@code value} is null. */
  MetricsChart level(String name, Pen pen, Double value) {
    if (value != null) {
      chart.level(name, factor * value, pen);
    }
    return this;
  }

  /**
   * Returns empty if no line has a point; reference lines do not count.
   *
   * @param name the file name, without its suffix for the x axis
   */
  Optional<Plot> plot(String name, String caption) {
    String file = name + "-" + axis.name().toLowerCase(Locale.ROOT);
    return hasCurve ? Optional.of(chart.plot(file, caption)) : Optional.empty();
  }
}
