package dev.starling.ops.report;

import dev.starling.federation.SiteResults;
import dev.starling.ops.results.ReleasedResults;
import dev.starling.ops.results.ReportInput;
import dev.starling.ops.results.ReportWriter;
import dev.starling.rundir.RunDirectory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Writes the plots, as SVG and PNG, and the HTML report of a finished run. Stateless. */
public final class RunReport implements ReportWriter {
  /** Keeps a site's workers from initializing Java 2D at the same time. */
  private static final Object DRAWING = new Object();

  @Override
  public void write(RunDirectory directory, ReportInput input) {
    List<Plot> plots = new ArrayList<>(Plots.all(input));
    if (input.model() != null) {
      plots.addAll(new ModelSections(input.model()).plots());
    }
    // The first plot is drawn alone: Java 2D can deadlock if two threads initialize its classes.
    List<Rendered> rendered = new ArrayList<>(plots.stream().limit(1).map(Rendered::new).toList());
    rendered.addAll(plots.parallelStream().skip(1).map(Rendered::new).toList());
    for (Rendered plot : rendered) {
      directory.write(directory.plot(plot.name, "svg"), plot.svg);
      directory.write(directory.plot(plot.name, "png"), plot.png);
    }
    directory.write(directory.report(), HtmlReport.render(input, plots));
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
  }
}
