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
    plots.stream().limit(1).forEach(plot -> new Rendered(plot).write(directory));
    // Other plots are drawn while this thread waits for the disk.
    Parallel.<Rendered>inOrder(
        plots.size(),
        tasks -> plots.stream().skip(1).forEach(plot -> tasks.accept(() -> new Rendered(plot))),
        plot -> plot.write(directory));
    directory.write(directory.report(), HtmlReport.render(input, plots, model));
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

  private static final class Rendered {
    final String name;
    final byte[] svg;
    final byte[] png;

    Rendered(Plot plot) {
      name = plot.name();
      svg = plot.toSvg().getBytes(StandardCharsets.UTF_8);
      png = plot.toPng();
    }

    void write(RunDirectory directory) {
      directory.write(directory.plot(name, "svg"), svg);
      directory.write(directory.plot(name, "png"), png);
    }
  }
}
