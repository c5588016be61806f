package dev.starling.ops.report.experiment;

import dev.starling.check.Check;
import dev.starling.ops.process.Versions;
import dev.starling.ops.report.Plot;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.sweep.FinishedSweep;
import dev.starling.sim.sweep.IneffectiveKeys;
import dev.starling.sim.sweep.MeanCurve;
import dev.starling.sim.sweep.SweepListener;
import dev.starling.sim.sweep.SweepResult;
import dev.starling.sim.sweep.SweepRows;
import dev.starling.sim.sweep.SweepRunner;
import dev.starling.sim.sweep.SweepSummary;
import dev.starling.sim.sweep.SweepTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs or resumes an experiment in an output directory. {@code rows.csv} grows as runs finish; the
 * other result files are derived from it at the end. Called by one thread.
 */
public final class ExperimentRun {
  /** The file with the results as a Markdown section. */
  public static final String SECTION = "results.md";

  private static final String SEVERAL_RELEASES =
      "The runs come from the releases %s, which may compute other numbers, so each arm is shown once per release. To repeat all runs with one release, choose another directory with --out.";

  private ExperimentRun() {}

  /**
   * Executes the runs that have no row yet, then writes the summary, plots and report.
   *
   * @param jobs number of concurrent runs, at least 1; memory use is that of one run per job
   * @param command the command that reproduces the experiment, for the report
   * @return the results table for the terminal, one line per result, followed by notes
   */
  public static List<String> run(
      Experiment planned, Path directory, int jobs, String command, SweepListener listener)
      throws InterruptedException {
    Check.argument(jobs >= 1, "jobs must be at least 1, was %s", jobs);
    try {
      Files.createDirectories(directory);
      if (!Files.exists(directory.resolve(SweepRows.FILE))) {
        // An experiment that an earlier release has begun goes on, with a warning.
        IneffectiveKeys.requireRatesInEffect(planned);
      }
      SweepRows log = SweepRows.open(directory, planned, Versions.starling());
      List<String> ignored = IneffectiveKeys.beforeRuns(planned);
      ignored.forEach(listener::onWarning);
      SweepRunner.run(planned, log, jobs, listener);
      FinishedSweep sweep = log.finish();
      Experiment experiment = sweep.experiment();
      List<SweepResult> results = SweepResult.all(sweep);
      Files.writeString(directory.resolve("summary.csv"), SweepSummary.csv(experiment, results));
      List<MeanCurve> curves = MeanCurve.all(sweep);
      if (!curves.isEmpty()) {
        Files.writeString(directory.resolve(MeanCurve.FILE), MeanCurve.csv(experiment, curves));
      }
      Files.writeString(
          directory.resolve("columns.csv"),
          SweepSummary.dictionary(experiment)
              + (curves.isEmpty() ? "" : MeanCurve.dictionary(experiment)));
      Files.writeString(directory.resolve("experiment.conf"), experiment.text());
      SweepTable table = new SweepTable(experiment, results);
      SeriesNotes notes = new SeriesNotes(table.learningRates(), IneffectiveKeys.byPoint(sweep));
      List<Plot> pictures = pictures(experiment, results, notes);
      SweepPage.Curves drawn =
          new SweepPage.Curves(
              LearningCurveChart.plots(experiment, curves, notes),
              curves.stream().anyMatch(MeanCurve::lacksSeeds));
      write(pictures, directory);
      write(drawn.plots(), directory);
      List<String> remarks = new ArrayList<>(IneffectiveKeys.afterRuns(sweep));
      if (sweep.releases().size() > 1) {
        remarks.add(SEVERAL_RELEASES.formatted(String.join(" and ", sweep.releases())));
      }
      List<String> warnings = Stream.concat(ignored.stream(), remarks.stream()).toList();
      Files.writeString(
          directory.resolve("report.html"),
          SweepPage.of(experiment, table, pictures, drawn, warnings, command));
      Files.writeString(
          directory.resolve(SECTION),
          ResultsSection.of(experiment, results, table.learningRates(), warnings, command));
      Files.writeString(directory.resolve("results.tex"), LatexTable.of(experiment, results));
      List<String> lines = new ArrayList<>(table.lines());
      experiment.refused().forEach(each -> lines.add("skipped: " + each));
      ResultsSection.best(experiment, results).forEach(each -> lines.add(String.join("  ", each)));
      lines.addAll(table.notes());
      lines.addAll(remarks);
      if (curves.isEmpty() && MeanCurve.areRequested(experiment)) {
        lines.add("No run has a learning curve. A run must last longer than measuring.evaluation.");
      }
      lines.add("The claim would be refuted by: " + experiment.refutedBy());
      return lines;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + directory + ": " + e.getMessage(), e);
    }
  }

  private static void write(List<Plot> pictures, Path directory) throws IOException {
    for (Plot picture : pictures) {
      Files.write(directory.resolve(picture.name() + ".png"), picture.toPng());
      Files.writeString(directory.resolve(picture.name() + ".svg"), picture.toSvg());
      Files.write(directory.resolve(picture.name() + ".pdf"), picture.toPdf());
    }
  }

  /** Returns one plot per metric, or one per condition if the arms are ranked. */
  private static List<Plot> pictures(
      Experiment experiment, List<SweepResult> results, SeriesNotes notes) {
    if (experiment.ranking().isPresent()) {
      return RankingPicture.plots(experiment, results, notes);
    }
    List<Plot> pictures = new ArrayList<>();
    for (SweptFigure figure : experiment.figures()) {
      String name = experiment.name() + (pictures.isEmpty() ? "" : "-" + figure.key());
      pictures.add(new SweepChart(experiment, figure, results, notes).plot(name));
    }
    return pictures;
  }
}
