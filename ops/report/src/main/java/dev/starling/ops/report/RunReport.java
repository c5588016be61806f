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

/** Writes the plots, as SVG and PNG, and the HTML report of a finished run. Stateless. */
public final class RunReport implements ReportWriter {
  /** Keeps a site's workers from initializing Java 2D at the same time. */
  private static final Object DRAWING = new Object();

  @Override
  public void warmUp() {
    double[] ends = {0, 1};
    synchronized (DRAWING) {
      Plot plot =
          new Chart("x", "y").series("line", ends, ends, Pen.bold(Palette.BLUE)).plot("line", "");
      plot.toPng();
      plot.toSvg();
    }
  }

  @Override
  public void write(RunDirectory directory, ReportInput input) {
    List<Plot> plots = new ArrayList<>(Plots.all(input));
    Optional<ModelSections> model = Optional.ofNullable(input.model()).map(ModelSections::new);
    model.ifPresent(sections -> plots.addAll(sections.plots()));
    // The first plot is drawn alone: Java 2D can deadlock if two threads initialize its classes.
    plots.stream().limit(1).forEach(plot -> write(directory, plot));
    Parallel.forEach(
        Math.max(1, plots.size()),
        i -> {
          if (i == 0) {
            directory.write(directory.report(), HtmlReport.render(input, plots, model));
          } else {
            write(directory, plots.get(i));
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

  private static void write(RunDirectory directory, Plot plot) {
    directory.writePlot(plot.name(), "svg", plot.toSvg().getBytes(StandardCharsets.UTF_8));
    directory.writePlot(plot.name(), "png", plot.toPng());
  }
}
