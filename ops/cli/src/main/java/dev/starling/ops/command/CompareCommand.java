package dev.starling.ops.command;

import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.options.ComparedRuns;
import dev.starling.ops.report.ComparisonPage;
import dev.starling.ops.report.Plot;
import dev.starling.ops.report.Plots;
import dev.starling.ops.report.XAxis;
import dev.starling.ops.runs.RunStore;
import dev.starling.ops.runs.RunsJson;
import dev.starling.ops.runs.RunsTable;
import dev.starling.ops.runs.SitesSummary;
import dev.starling.ops.runs.SitesTable;
import dev.starling.ops.runs.StoredRun;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import dev.starling.summary.RunSummary;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code starling compare}: compares finished runs in a table and plots. */
@Command(
    name = "compare",
    header = "Compares finished runs in a table and plots their learning curves.",
    description = {
      "",
      "Runs of 'starling train' and 'starling simulate' can be mixed. The table goes to"
          + " standard output. The HTML page overlays the curves of all runs against updates,"
          + " seconds and bytes, and lists their metrics; its first plot is also saved as an"
          + " image. Plots show the median learner (thick line), the worst learner (thin"
          + " line) and, for up to four runs, the range over all learners (band). Runs among sites, from"
          + " the submitter's or a site's directory, get a table of their own and no plot.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  starling compare 182433 183012",
      "  starling compare runs/a runs/b",
      "  starling compare runs/a runs/b runs/c --x bytes --out comparison-of-three",
      "  starling compare runs/a runs/b --out a-and-b.html"
    })
public final class CompareCommand extends BaseCommand implements Runnable {
  private static final int RUNS_MIN = 2;

  /** The most curves that a reader can distinguish in one plot. */
  private static final int RUNS_MAX = 8;

  private static final String PAGE = "comparison.html";

  @Parameters(
      paramLabel = "RUN",
      arity = "1..*",
      description =
          "Two to eight finished runs, as directories or as the short names of"
              + " 'starling runs'.")
  private List<Path> typed;

  @Option(
      names = "--x",
      paramLabel = "updates|seconds|bytes",
      description = "X axis of the first plot. Default: ${DEFAULT-VALUE}",
      defaultValue = "updates")
  private XAxis axis;

  @Option(
      names = "--out",
      paramLabel = "DIR|FILE.html",
      description =
          "Output directory for the page and the plot (PNG and SVG). If the name ends"
              + " in .html, only the page is written. Default: ${DEFAULT-VALUE}",
      defaultValue = "comparison")
  private Path out;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "json: prints the summaries instead of the table.",
      defaultValue = "text")
  private OutputFormat format;

  private List<Path> folders;

  @Override
  public void run() {
    if (typed.size() < RUNS_MIN || typed.size() > RUNS_MAX) {
      throw new ParameterException(
          spec.commandLine(),
          "compare needs "
              + RUNS_MIN
              + " to "
              + RUNS_MAX
              + " runs, not "
              + typed.size()
              + (typed.size() < RUNS_MIN ? ": " + typed.get(0) : ""));
    }
    folders = typed.stream().map(RunStore::locate).toList();
    List<String> names = ComparedRuns.names(folders);
    List<RunSummary> summaries = new ArrayList<>();
    List<MetricsSeries> series = new ArrayList<>();
    List<SitesSummary> amongSites = new ArrayList<>();
    List<String> namesAmongSites = new ArrayList<>();
    for (int i = 0; i < folders.size(); i++) {
      Optional<SitesSummary> sites = SitesSummary.read(folders.get(i));
      if (sites.isPresent()) {
        amongSites.add(sites.get());
        namesAmongSites.add(names.get(i));
      } else {
        RunDirectory run = RunDirectory.open(folders.get(i));
        summaries.add(run.readSummary());
        series.add(new MetricsSeries(names.get(i), run.readMetrics()));
      }
    }
    List<String> tables = new ArrayList<>();
    if (!summaries.isEmpty()) {
      tables.add(RunsTable.comparing(series.stream().map(MetricsSeries::name).toList(), summaries));
    }
    if (!amongSites.isEmpty()) {
      tables.add(SitesTable.ofRuns(namesAmongSites, amongSites));
    }
    console.print(
        format == OutputFormat.JSON
            ? RunsJson.whole(folders.stream().map(StoredRun::read).toList())
            : String.join("\n", tables));
    if (!amongSites.isEmpty()) {
      console.note("runs among sites are not plotted, because they have no metrics.csv");
    }
    if (!summaries.isEmpty()) {
      draw(summaries, series);
    }
  }

  private void draw(List<RunSummary> summaries, List<MetricsSeries> series) {
    boolean alone = out.toString().endsWith(".html");
    Path page = alone ? out.toAbsolutePath() : out.resolve(PAGE);
    Optional<Plot> plot;
    try (RunLock held = alone ? null : RunLock.claim(RunDirectory.at(out))) {
      plot = Plots.comparison(series, summaries.get(0).accuracy() != null, axis);
      if (plot.isPresent()) {
        String html = ComparisonPage.render(summaries, series, axis, command());
        writeFile(page, html.getBytes(StandardCharsets.UTF_8));
      }
      if (plot.isPresent() && !alone) {
        writeFile(out.resolve(plot.get().name() + ".png"), plot.get().toPng());
        writeFile(
            out.resolve(plot.get().name() + ".svg"),
            plot.get().toSvg().getBytes(StandardCharsets.UTF_8));
      }
    } catch (UncheckedIOException | IllegalArgumentException cannotWrite) {
      throw cannotWrite;
    } catch (RuntimeException | LinkageError | InternalError cannotDraw) {
      console.note(
          "no plot was written, because this Java cannot render graphics ("
              + cannotDraw
              + "): install fontconfig, HarfBuzz and a font");
      return;
    }
    if (plot.isPresent()) {
      console.people().println("page        " + (alone ? out : page));
    } else {
      console.note("no plot was written, because no run has a learning curve");
    }
  }

  private String command() {
    return "starling compare "
        + String.join(" ", folders.stream().map(Path::toString).toList())
        + " --x "
        + axis.name().toLowerCase(Locale.ROOT);
  }
}
