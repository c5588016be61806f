package dev.starling.ops.report;

import dev.starling.data.Parallel;
import dev.starling.federation.SiteResults;
import dev.starling.ops.results.ReleasedResults;
import dev.starling.ops.results.ReportInput;
import dev.starling.ops.results.ReportWriter;
import dev.starling.rundir.RunDirectory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Writes the plots, as SVG and PNG, and the HTML report of a finished run. Thread-safe. */
public final class RunReport implements ReportWriter {
  /** Java 2D can deadlock if two threads initialize its classes. */
  private static final Object DRAWING = new Object();

  private static boolean isWarm;

  @Override
  public void warmUp() {
    double[] ends = {0, 1};
    synchronized (DRAWING) {
      if (isWarm) {
        return;
      }
      Plot plot =
          new Chart("x", "y").series("line", ends, ends, Pen.bold(Palette.BLUE)).plot("line", "");
      plot.toPng();
      plot.toSvg();
      isWarm = true;
    }
  }

  @Override
  public void write(RunDirectory directory, ReportInput input) {
    List<Plot> plots = new ArrayList<>(Plots.all(input));
    Optional<ModelSections> model = Optional.ofNullable(input.model()).map(ModelSections::new);
    model.ifPresent(sections -> plots.addAll(sections.plots()));
    warmUp();
    // SVG is drawn by one thread at a time, so all of it is one task.
    Parallel.forEach(
        1 + plots.size(),
        task -> {
          if (task == 0) {
            directory.write(directory.report(), HtmlReport.render(input, plots, model));
            plots.forEach(plot ->
                directory.writePlot(
                    plot.name(), "svg", plot.toSvg().getBytes(StandardCharsets.UTF_8)));
          } else {
            Plot plot = plots.get(task - 1);
            directory.writePlot(plot.name(), "png", plot.toPng());
          }
        });
  }

  @Override
  public String sitePage(SiteResults results) {
    synchronized (DRAWING) {
      return new SitePage(results).render();
    }
  }

  @Override
  public String submitterPage(ReleasedResults results) {
    synchronized (DRAWING) {
      return new SubmitterPage(results).render();
    }
  }
}
