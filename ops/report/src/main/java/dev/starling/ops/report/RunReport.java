package dev.starling.ops.report;

import dev.starling.ops.results.ReportInput;
import dev.starling.ops.results.ReportWriter;
import dev.starling.rundir.RunDirectory;
import java.awt.image.BufferedImage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Writes the plots, as SVG and PNG, and the HTML report of a finished run. Stateless. */
public final class RunReport implements ReportWriter {
  @Override
  public void write(RunDirectory directory, ReportInput input) {
    List<Plot> plots = Plots.all(input);
    for (Plot plot : plots) {
      // Encoding the PNG takes as long as drawing the SVG, so another core does it meanwhile.
      BufferedImage image = plot.toImage();
      CompletableFuture<byte[]> png = CompletableFuture.supplyAsync(() -> plot.encodePng(image));
      directory.write(
          directory.plot(plot.name(), "svg"), plot.toSvg().getBytes(StandardCharsets.UTF_8));
      directory.write(directory.plot(plot.name(), "png"), await(png));
    }
    directory.write(directory.report(), HtmlReport.render(input, plots));
  }

  /** Throws the encoder's own failure, by which the caller tells a full disk from missing fonts. */
  private static byte[] await(CompletableFuture<byte[]> png) {
    try {
      return png.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) failed.getCause();
    }
  }
}
