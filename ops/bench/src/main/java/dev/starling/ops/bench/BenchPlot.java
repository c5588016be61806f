package dev.starling.ops.bench;

import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Samples;
import dev.starling.ops.bench.simulation.GrowthBenchmark;
import dev.starling.ops.report.Chart;
import dev.starling.ops.report.IntervalTable;
import dev.starling.ops.report.Palette;
import dev.starling.ops.report.Pen;
import dev.starling.ops.report.Plot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Draws all results as one bar chart. Each contender's bar shows its median, scaled to the largest
 * value of its comparison, with a whisker from minimum to maximum. Units differ, so bars are
 * comparable only within one comparison. Curves of the growth follow below if it was measured.
 * Stateless.
 */
final class BenchPlot {
  private BenchPlot() {}

  static String svg(BenchEnvironment machine, List<ComparisonResult> results) {
    String title = "starling bench · " + machine.processor();
    List<Plot> panels = new ArrayList<>();
    panels.add(new IntervalTable(title, "", true, List.of()).plot());
    results.forEach(result -> panels.add(bars(result)));
    growth(results).ifPresent(chart -> panels.add(chart.plot("growth", "")));
    return Plot.stacked("bench", title, panels).toSvg();
  }

  private static Plot bars(ComparisonResult result) {
    List<IntervalTable.Row> rows = new ArrayList<>();
    for (ComparisonResult.Line line : result.lines()) {
      Samples figure = line.figure();
      IntervalTable.Cell text =
          new IntervalTable.Cell(figure.text(), line.contender().equals(Contender.STARLING));
      rows.add(
          new IntervalTable.Row(
              line.contender(), figure.min(), figure.median(), figure.max(), List.of(text)));
    }
    String title =
        result.benchmark() + ": " + result.comparison().name() + ", " + result.comparison().unit();
    return new IntervalTable(title, "", true, rows).plot();
  }

  /**
   * Plots cost against the number of learners n, relative to the cost at the smallest n. The curves
   * are the cost of a push at fixed λ, of a push without updates, and of an update at λ = r·H(n−1);
   * the last has its analytical prediction as a dashed line. Only measured curves are drawn.
   */
  static Optional<Chart> growth(List<ComparisonResult> results) {
    Chart chart = new Chart("learners", "cost relative to the fewest learners");
    chart.x().logarithmic(true);
    chart.y().fromZero();
    SortedMap<Integer, Double> law = new TreeMap<>();
    int curves = 0;
    for (ComparisonResult result : results) {
      SortedMap<Integer, Double> costs = new TreeMap<>();
      for (ComparisonResult.Line line : result.lines()) {
        GrowthBenchmark.learners(line.contender())
            .ifPresent(learners -> costs.put(learners, 1 / line.figure().median()));
      }
      if (GrowthBenchmark.isOfLearners(result.comparison()) && costs.size() > 1) {
        String name = result.comparison().name().replaceFirst(", ratios of.*", "");
        addRelative(chart, name, costs, Pen.ofRun(curves++));
        costs.keySet().forEach(learners -> law.put(learners, GrowthBenchmark.harmonic(learners)));
      }
    }
    if (curves == 0) {
      return Optional.empty();
    }
    addRelative(chart, "H(n−1), the law", law, Pen.dashed(Palette.VERMILLION));
    chart.x().ticksAt(learners(law));
    return Optional.of(chart);
  }

  private static void addRelative(
      Chart chart, String name, SortedMap<Integer, Double> costs, Pen pen) {
    double fewest = costs.get(costs.firstKey());
    double[] relative = costs.values().stream().mapToDouble(cost -> cost / fewest).toArray();
    chart.series(name, learners(costs), relative, pen);
  }

  private static double[] learners(SortedMap<Integer, Double> costs) {
    return costs.keySet().stream().mapToDouble(learners -> learners).toArray();
  }
}
