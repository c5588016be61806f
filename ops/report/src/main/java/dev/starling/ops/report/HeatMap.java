package dev.starling.ops.report;

import java.awt.Color;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;
import org.knowm.xchart.HeatMapChart;
import org.knowm.xchart.HeatMapChartBuilder;
import org.knowm.xchart.style.HeatMapStyler;

/** Builder of a heat map with a column per learner. Darker means more. Not thread-safe. */
final class HeatMap {
  /** Many close shades, because XChart's interpolation between distant colours shifts the hue. */
  private static final int SHADES = 128;

  private static final int QUARTERS = 4;

  private final HeatMapChart canvas = new HeatMapChartBuilder().build();
  private final Legend legend = new Legend();

  /**
   * @param largest the value of the darkest shade
   * @param format writes a value in the legend
   */
  HeatMap(
      String xTitle, String yTitle, double largest, String unit, DoubleFunction<String> format) {
    canvas.setXAxisTitle(xTitle);
    canvas.setYAxisTitle(yTitle);
    HeatMapStyler styler = canvas.getStyler();
    Chart.applyLook(styler);
    styler.setRangeColors(
        IntStream.range(0, SHADES)
            .mapToObj(shade -> Palette.heat(shade / (SHADES - 1.0)))
            .toArray(Color[]::new));
    styler.setMin(0).setMax(largest).setPlotGridLinesVisible(false);
    styler.setXAxisTickMarkSpacingHint(24).setYAxisTickMarkSpacingHint(24);
    for (int quarter = 0; quarter <= QUARTERS; quarter++) {
      double share = (double) quarter / QUARTERS;
      legend.add(format.apply(largest * share), Pen.fill(Palette.heat(share)));
    }
    legend.add(unit, null);
  }

  /**
   * Finishes the map.
   *
   * @param cells the column, row and value of each cell that has one
   */
  Plot plot(String name, String caption, int learners, List<?> rows, List<Number[]> cells) {
    canvas.addSeries(name, IntStream.range(0, learners).boxed().toList(), rows, cells);
    return new Plot(name, caption, legend.below(canvas::paint));
  }
}
