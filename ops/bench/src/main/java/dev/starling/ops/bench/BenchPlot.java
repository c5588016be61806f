package dev.starling.ops.bench;

import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Samples;
import dev.starling.ops.report.IntervalTable;
import dev.starling.ops.report.Plot;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws all results as one bar chart. Each contender's bar shows its median, scaled to the largest
 * value of its comparison, with a whisker from minimum to maximum. Units differ, so bars are
 * comparable only within one comparison. Stateless.
 */
final class BenchPlot {
  private BenchPlot() {}

  static String svg(BenchEnvironment machine, List<ComparisonResult> results) {
    String title = "starling bench · " + machine.processor();
    List<Plot> panels = new ArrayList<>();
    panels.add(new IntervalTable(title, "", true, List.of()).plot());
    results.forEach(result -> panels.add(bars(result)));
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
}
