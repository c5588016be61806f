package dev.starling.ops.command;

import dev.starling.ops.options.WebOption;
import dev.starling.ops.runs.RunStore;
import dev.starling.ops.runs.RunsJson;
import dev.starling.ops.runs.RunsTable;
import dev.starling.ops.runs.SitesSummary;
import dev.starling.ops.runs.SitesTable;
import dev.starling.ops.runs.StoredRun;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.ops.text.ProblemText;
import dev.starling.ops.text.SummaryText;
import dev.starling.ops.web.PageAddress;
import dev.starling.ops.web.RunBoard;
import dev.starling.ops.web.RunFacts;
import dev.starling.ops.web.WatchServer;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code starling runs}: lists, shows and removes stored runs. */
@Command(
    name = "runs",
    header = "Lists, shows and removes stored runs, newest first.",
    description = {
      "",
      "Refer to a run by its directory name or by any unique part of that name, such as"
          + " the time. 'result' is the median learner's accuracy on the test set, or R² for"
          + " regression. For a run among sites it is the shared model's accuracy or RMSE, and"
          + " --in SITE/runs lists the runs of a site.",
      ""
    },
    synopsisSubcommandLabel = "[COMMAND]",
    footer = {
      "",
      "Examples:",
      "  starling runs",
      "  starling runs show plants",
      "  starling runs rm 182433",
      "  starling compare plants 182433"
    })
public final class RunsCommand extends BaseCommand implements Runnable {

  @Option(
      names = "--in",
      paramLabel = "DIR",
      scope = ScopeType.INHERIT,
      description = "Directory that contains the run directories. Default: runs")
  private Path folder = RunStore.DEFAULT;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      scope = ScopeType.INHERIT,
      description = "json: machine-readable output with the keys of summary.json.")
  private OutputFormat format = OutputFormat.TEXT;

  @Override
  public void run() {
    List<StoredRun> runs = store().all();
    if (format == OutputFormat.JSON) {
      console.print(RunsJson.list(runs));
    } else if (runs.isEmpty()) {
      console.note("there are no runs in " + folder);
    } else {
      console.print(RunsTable.of(runs));
    }
  }

  /** Prints the results of one run as they were printed at its end. */
  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      header = "Prints the summary of a stored run.")
  void show(
      @Parameters(
              paramLabel = "RUN",
              arity = "0..1",
              description = "Name of the run, or a unique part of it. Default: the newest run.")
          String name,
      @Mixin WebOption web)
      throws InterruptedException {
    Path directory = name == null ? newest(web.address().isPresent()) : store().find(name);
    StoredRun stored = StoredRun.read(directory);
    if (stored.damage().isPresent()) {
      throw new IllegalArgumentException(stored.damage().get());
    }
    if (stored.amongSites().isPresent()) {
      if (web.address().isPresent()) {
        throw new IllegalArgumentException(
            directory + " is a run among sites, which has no metrics to serve: leave out --web");
      }
      show(stored, stored.amongSites().get());
      return;
    }
    RunDirectory run = RunDirectory.open(directory);
    RunSummary summary = run.readSummary();
    if (format == OutputFormat.JSON) {
      console.print(SummaryJson.write(summary));
    } else {
      Optional<Path> model = Optional.of(run.model()).filter(Files::isRegularFile);
      console.print(console.alarming(ProblemText.of(summary)));
      console.print(SummaryText.of(summary, model, false));
      console.println("results     " + run.root());
    }
    if (web.address().isPresent()) {
      serve(web.address().get(), run, summary);
    }
  }

  private void show(StoredRun run, SitesSummary sites) {
    if (format == OutputFormat.JSON) {
      console.println(sites.json().toPrettyString());
    } else {
      console.print(SitesTable.ofRun(run.name(), sites));
      console.println("results     " + run.directory());
    }
  }

  private void serve(InetSocketAddress address, RunDirectory run, RunSummary summary)
      throws InterruptedException {
    RunBoard board = new RunBoard(RunFacts.of(StoredRun.read(run.root()).name(), summary.run()));
    run.readMetrics().forEach(board::add);
    board.finish(run);
    board.enter("finished", false);
    CountDownLatch enough = new CountDownLatch(1);
    interruption.answerWith(enough::countDown);
    try (WatchServer page = WatchServer.start(address, board, () -> {})) {
      PageAddress.tell(console, format == OutputFormat.JSON, page.url() + "  until Ctrl-C");
      enough.await();
    }
  }

  /** Removes the directories of runs. */
  @Command(
      name = "rm",
      mixinStandardHelpOptions = true,
      header = "Deletes runs, including their models and all other files in their directories.")
  void remove(
      @Parameters(
              paramLabel = "RUN",
              arity = "1..*",
              description = "Names of the runs, or parts of their timestamps, such as 182433.")
          List<String> names,
      @Option(
              names = "--force",
              description =
                  "Also deletes unfinished runs. Make sure that no cluster is still"
                      + " training them.")
          boolean force) {
    List<StoredRun> runs = names.stream().distinct().map(this::removable).distinct().toList();
    runs.stream().filter(StoredRun::isUnderWay).findFirst().ifPresent(this::refuseUnderWay);
    if (!force) {
      runs.stream()
          .filter(run -> SitesSummary.isAtASite(run.directory()))
          .findFirst()
          .ifPresent(this::refuseOfSite);
      runs.stream().filter(run -> !run.isFinished()).findFirst().ifPresent(this::refuse);
    }
    for (StoredRun run : runs) {
      run.remove();
      if (format == OutputFormat.TEXT) {
        String line =
            "removed %s (%s)".formatted(run.directory(), NumberFormats.bytes(run.bytes()));
        console.println(line);
      }
    }
    if (format == OutputFormat.JSON) {
      console.print(RunsJson.list(runs));
    }
  }

  private StoredRun removable(String name) {
    return StoredRun.read(store().findToRemove(name));
  }

  private void refuseUnderWay(StoredRun run) {
    throw new IllegalArgumentException(
        run.directory()
            + " is in use: a process is training or following this run; stop that process"
            + " first");
  }

  private void refuseOfSite(StoredRun run) {
    throw new IllegalArgumentException(
        run.directory()
            + " is a site's record of a run, which the site needs for a restart and for starling"
            + " fetch; use --force to remove it anyway");
  }

  private void refuse(StoredRun run) {
    String unfinished =
        run.directory()
            + " has no results: a cluster may still be training it, or it may be resumable (starling train --resume)";
    throw new IllegalArgumentException(
        run.damage().orElse(unfinished) + "; use --force to remove it anyway");
  }

  /**
   * Programs expect the keys of a summary, and the page needs metrics; runs among sites have
   * neither.
   */
  private Path newest(boolean isServed) {
    boolean needsSummary = isServed || format == OutputFormat.JSON;
    return store().all().stream()
        .filter(StoredRun::isFinished)
        .sorted(Comparator.comparing(run -> needsSummary && run.summary().isEmpty()))
        .findFirst()
        .map(StoredRun::directory)
        .orElseThrow(() -> new IllegalArgumentException("there is no finished run in " + folder));
  }

  private RunStore store() {
    return new RunStore(folder);
  }
}
