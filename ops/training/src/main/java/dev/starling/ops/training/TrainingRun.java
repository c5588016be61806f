package dev.starling.ops.training;

import dev.starling.baseline.Baselines;
import dev.starling.config.RunCommand;
import dev.starling.data.DataException;
import dev.starling.data.SourceSpec;
import dev.starling.data.text.Pipes;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.metrics.EvaluationLines;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.PythonTimeout;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.results.ModelFiles;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.results.ReportWriter;
import dev.starling.ops.results.ResultFiles;
import dev.starling.ops.results.RunEvaluator;
import dev.starling.ops.results.Split;
import dev.starling.ops.results.TrainedData;
import dev.starling.ops.resume.EarlierRun;
import dev.starling.ops.resume.ResumeNote;
import dev.starling.ops.resume.StoppedRun;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.terminal.LoadingLines;
import dev.starling.ops.terminal.ShellWord;
import dev.starling.python.PythonException;
import dev.starling.run.DeviceUse;
import dev.starling.run.LocalSurvey;
import dev.starling.run.ModuleChecks;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import dev.starling.rundir.StoredSplit;
import dev.starling.saved.NpyFile;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunEnd;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Drives one training run from its description to its run directory. Validates the data and the
 * partitioning before starting anything, trains with a {@link Trainer}, and computes the baselines
 * afterwards, so that they do not compete with the run for resources. Not thread-safe.
 */
public final class TrainingRun {
  private static final int TABLE_LINES = 40;
  private static final int PLAIN_COLUMNS = 100;

  private final TrainRequest request;
  private final RunDescription run;
  private final RunDirectory directory;
  private final Trainer trainer;
  private final Supplier<RunDisplay> display;
  private final Console console;
  private PrintStream text;
  private final Interruption interruption;
  private final List<MetricsRow> rows = new ArrayList<>();
  private RunEvaluator evaluator;
  private ResultFiles results;
  private Outcome outcome;
  private ModelFiles model;

  /** Null until the clocks have stopped, and in a run without a report. */
  private CompletableFuture<Optional<ReportWriter>> report;

  private String clusterOptions = "--cluster HOST";
  private boolean detaches;

  /** The real times of the first and the last row of metrics. */
  private long firstRowNs;

  private long lastRowNs;

  /**
   * @param display opened once the data have been read, and closed when the run is over
   */
  public TrainingRun(
      TrainRequest request,
      Trainer trainer,
      Supplier<RunDisplay> display,
      Console console,
      Interruption interruption) {
    this.display = display;
    this.request = request;
    this.trainer = trainer;
    this.run = request.run();
    this.directory = RunDirectory.at(request.directory());
    this.console = console;
    this.text = request.json() ? console.people() : console.result();
    this.interruption = interruption;
  }

  /** Sets the options that name the run's cluster in a suggested command. */
  public void nameCluster(String options) {
    clusterOptions = options;
  }

  /**
   * Makes {@link #execute} print only the run's id, once a cluster no longer needs this process.
   */
  public void detach() {
    detaches = true;
    text = console.people();
  }

  /**
   * Trains, then writes and prints the results. A dry run ends after the checks of the data, and
   * writes no file.
   *
   * @throws InterruptedException if this thread is interrupted, which callers should not do
   */
  public ExitCode execute() throws InterruptedException {
    try (RunLock held = request.dryRun() ? null : claim();
        PythonTimeout _ = new PythonTimeout(run.limits().seconds(), interruption, console::warn)) {
      return openAndExecute();
    } catch (PythonException failure) {
      if (!interruption.isRequested()) {
        throw failure;
      }
      console.note(failure.getMessage());
      return ExitCode.INTERRUPTED;
    } finally {
      run.data().here().pipes().forEach(Pipes::release);
    }
  }

  private RunLock claim() {
    if (request.isResumed()) {
      return trainer.outlivesClient() ? RunLock.share(directory) : RunLock.claim(directory);
    }
    RunLock lock = RunLock.claimEmpty(directory);
    interruption.endAfter(() -> {
      ResultFiles.discard(directory, new RunFailedException("", null));
      lock.close();
    });
    return lock;
  }

  private boolean hostsAllLearners() {
    return trainer instanceof VirtualTrainer || trainer instanceof ClusterTrainer;
  }

  private RunAssembly open() {
    List<Path> pipes = run.data().here().pipes();
    if (!pipes.isEmpty() && !hostsAllLearners()) {
      throw new DataException(
          pipes.get(0) + " is a pipe, which other nodes cannot read: write the data to a file");
    }
    if (run.isStaged() && !(trainer instanceof VirtualTrainer)) {
      requireFitForStagesOnNodes();
    }
    Function<RunDescription, RunAssembly> opener =
        hostsAllLearners() ? RunAssembly::openForAllLearners : RunAssembly::open;
    RunAssembly assembly =
        run.from().isEmpty() || request.isResumed()
            ? opener.apply(run)
            : TrainedData.openAsStartModelDid(run, opener);
    assembly.requireScoresOfLimits();
    if (!request.isResumed()) {
      ModuleChecks.beforeTraining(assembly).ifPresent(used -> console.note("optimizer: " + used));
    }
    DeviceUse.note(assembly).ifPresent(console::note);
    return assembly;
  }

  private ExitCode openAndExecute() throws InterruptedException {
    RunAssembly assembly =
        LoadingLines.during(console, request.quiet(), "reading the data", this::open);
    if (request.dryRun()) {
      DryRun.print(request.config().derived(), request.json(), console);
      return ExitCode.OK;
    }
    if (run.data().placement().isLocal() && !request.isResumed()) {
      assembly = surveyNodes(assembly);
    }
    evaluator = new RunEvaluator(assembly);
    try (RunDisplay page = display.get()) {
      ExitCode code = execute(assembly, page);
      stayOpen(page);
      return code;
    }
  }

  private RunAssembly surveyNodes(RunAssembly heldOut) {
    List<String> warnings = new ArrayList<>();
    RunAssembly surveyed =
        LoadingLines.during(
            console,
            request.quiet(),
            "the nodes are reading their data",
            () -> LocalSurvey.apply(heldOut, trainer::nodes, warnings::add));
    warnings.forEach(console::warn);
    return surveyed;
  }

  private ExitCode execute(RunAssembly assembly, RunDisplay page) throws InterruptedException {
    if (request.isResumed()) {
      request.begun().lines().forEach(console::note);
      rows.addAll(request.begun().rows());
    }
    model = ModelFiles.of(directory, assembly);
    interruption.noticeWith(() ->
        console
            .people()
            .println(
                (console.isTerminal() ? "\n" : "")
                    + "starling: stopping: writing the results; press again to exit immediately"));
    request.config().announced().forEach(value -> say(value.toString()));
    Split split = tellSplit(assembly);
    page.showPartitions(split.table());
    try {
      train(assembly, split, page);
    } catch (Detached left) {
      tellHowToFetch();
      return ExitCode.OK;
    } catch (RuntimeException fault) {
      if (results != null) {
        text.println(where());
      } else if (fault instanceof LostContactException lost && trainer.outlivesClient()) {
        tellHowToFollow(lost);
      } else if (rows.isEmpty() && !request.isResumed() && Files.notExists(directory.model())) {
        ResultFiles.discard(directory, fault);
      }
      if (interruption.isRequested() && fault instanceof RunFailedException) {
        console.note(fault.getMessage());
        return ExitCode.INTERRUPTED;
      }
      throw fault;
    }
    if (!outcome.failure().isEmpty()) {
      return endAfterFailure(page);
    }
    warnOfWhatCameTooLate();
    evaluator.settleSavedModel(directory, outcome, request.config());
    results.writeNumbers();
    StoppedRun.removeAutomaticCheckpoints(directory, run, outcome.measured().end());
    model.writeForOthers(console.people());
    page.offer(directory);
    boolean isStopped = interruption.isRequested();
    page.enter("evaluating the model");
    evaluator.evaluateSavedModel(directory, outcome);
    Baselines bounds =
        new BaselineStep(request, console, page, nsPerSample())
            .run(assembly, outcome, interruption);
    interruption.note();
    page.enter("writing the report");
    results.writeSummary(bounds);
    page.offer(directory);
    results.print(console, text);
    if (report != null) {
      results.draw(report, console.people());
    }
    ResumeNote.markComplete(directory);
    tellTotalTime();
    tellHowToContinue();
    text.println(where());
    page.offer(directory);
    page.enter(isStopped ? "stopped" : "finished");
    if (!isStopped && Files.isRegularFile(directory.stateDict())) {
      ModuleChecks.afterTraining(assembly, NpyFile.read(directory.model()), directory.stateDict());
    }
    if (!isStopped) {
      requireNotStopped(run.id(), outcome.stoppedBy());
    }
    // Skipping the baselines on the live page does not count as an interruption.
    return exitCode(isStopped || (interruption.isRequested() && !page.hasStopped()));
  }

  /** A simulation has no time of its steps, but runs on one thread. */
  private double nsPerSample() {
    CounterTotals totals = outcome.measured().last().totals();
    long spentNs =
        trainer instanceof VirtualTrainer
            ? lastRowNs - firstRowNs
            : totals.get(LaneCounter.STEP_NS);
    return (double) spentNs / Math.max(1, totals.get(LearnerCounter.STEPS)) / run.steps().batch();
  }

  /** Writes the results that need none of the run's code, which might fail or hang again. */
  private ExitCode endAfterFailure(RunDisplay page) {
    evaluator.recordRows(directory);
    results.writeNumbers();
    StoppedRun.removeAutomaticCheckpoints(directory, run, outcome.measured().end());
    ResumeNote.markComplete(directory);
    page.offer(directory);
    tellHowToContinue();
    text.println(where());
    if (interruption.isRequested()) {
      console.note(outcome.failure());
      return ExitCode.INTERRUPTED;
    }
    throw failureOf(outcome.failure(), outcome.stoppedBy());
  }

  /** Returns the error of a run whose code has failed, and whose results so far are written. */
  public static RunFailedException failureOf(String failure, String stoppedBy) {
    String stop = stoppedBy.isEmpty() ? "" : " and was stopped by " + stoppedBy;
    return new RunFailedException("the run failed" + stop + ": " + failure, null);
  }

  /** Fails, after the results are written, if somebody other than its owner has stopped a run. */
  public static void requireNotStopped(String runId, String stoppedBy) {
    if (!stoppedBy.isEmpty()) {
      throw new RunFailedException(
          "run " + runId + " was stopped by " + stoppedBy + "; its results so far are written",
          null);
    }
  }

  private void tellHowToFetch() {
    String out = ShellWord.of(directory.root().toString());
    text.println(
        "fetch with  starling fetch %s %s%s"
            .formatted(
                run.id(),
                clusterOptions + trustOption(),
                request.config().outputDirectory().isPresent() ? " --out " + out : ""));
    text.println("directory   " + directory.root());
    console.result().println(request.json() ? "{\"id\":\"" + run.id() + "\"}" : run.id());
  }

  /**
   * Keeps serving while the live page is open, so that viewers can read the results and download
   * the model.
   */
  private void stayOpen(RunDisplay page) throws InterruptedException {
    boolean isToEnd = interruption.isRequested() && !page.hasStopped();
    if (isToEnd || !page.isWatched()) {
      return;
    }
    CountDownLatch enough = new CountDownLatch(1);
    interruption.noticeWith(() -> {});
    interruption.answerWith(enough::countDown);
    console.note("close the page or press Ctrl-C to exit");
    page.awaitLastViewer(enough);
  }

  /** Saves what a later resume or reattach needs, in case this process dies. */
  private void prepareToGoOn(RunAssembly assembly) {
    if (!Files.exists(directory.splitDescription())) {
      model.writeJson();
    }
    if (!request.isResumed()) {
      StoredSplit.write(directory, assembly);
    }
    directory.write(directory.config(), request.config().render());
    if (run.checkpoints().isOn() || trainer.outlivesClient()) {
      ResumeNote.of(assembly.description(), request.resumed()).write(directory);
    }
  }

  private void tellHowToFollow(LostContactException lost) {
    if (!lost.isFollowed()) {
      console.note("if the run is still active, reattach with " + resumeCommand());
    }
  }

  private String resumeCommand() {
    return "starling train --resume "
        + ShellWord.of(directory.root().toString())
        + (trainer.outlivesClient() ? " " + clusterOptions : "")
        + trustOption();
  }

  private String trustOption() {
    return run.pythonCode().isEmpty() ? "" : " --trust-code";
  }

  /** Names the scheduled changes that a complete run has not reached. */
  private void warnOfWhatCameTooLate() {
    if (!request.isResumed() && outcome.measured().end() != RunEnd.STOPPED) {
      RunCommand command =
          trainer instanceof VirtualTrainer ? RunCommand.SIMULATE : RunCommand.TRAIN;
      console.warn(request.config().warningsAfter(command, outcome.measured().seconds()));
    }
  }

  /** Says nothing of a simulation, whose output depends only on its seed. */
  private void tellTotalTime() {
    if (!(trainer instanceof VirtualTrainer) && !(request.quiet() && request.json())) {
      double seconds = ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
      text.println(
          "total time  " + NumberFormats.fixed(seconds, 1) + " s since this command started");
    }
  }

  private void tellHowToContinue() {
    if (outcome.measured().end().isPremature()
        && !(trainer instanceof VirtualTrainer)
        && StoppedRun.isResumable(run)) {
      text.println(
          "continue    "
              + (hasCheckpoints() && Files.exists(directory.resume())
                  ? resumeCommand()
                  : "in a new run with --from "
                      + ShellWord.of(directory.root().toString())
                      + "; --resume needs a run with --set checkpoint.dir=DIR, or one that has lasted a minute"));
    }
  }

  private boolean hasCheckpoints() {
    return run.checkpoints().isOn()
        || (trainer.outlivesClient()
            && run.isSavedOnNodes()
            && outcome.measured().seconds() >= run.checkpoints().quietSeconds());
  }

  private ExitCode exitCode(boolean isInterrupted) {
    if (isInterrupted) {
      return ExitCode.INTERRUPTED;
    }
    if (results.hasDiverged()) {
      return ExitCode.DIVERGED;
    }
    return evaluator.hasFailedBySilentLinks() ? ExitCode.FAILED : ExitCode.OK;
  }

  private String where() {
    return "results     " + directory.root();
  }

  /**
   * Rejects options that pipeline parallelism on nodes does not support: a node holds only part of
   * the model, so it can neither evaluate it nor replay the inputs from other stages.
   */
  private void requireFitForStagesOnNodes() {
    if (run.limits().stopsEarly()) {
      throw new IllegalArgumentException(
          "run.until and run.patience need evaluation during training, but with run.stages = %d no node holds a complete model: use --updates or --seconds"
              .formatted(run.stages()));
    }
    if (request.config().recordedLearner().isPresent()) {
      throw new IllegalArgumentException(
          "record.learner cannot be combined with run.stages = %d".formatted(run.stages()));
    }
  }

  private Split tellSplit(RunAssembly assembly) {
    Split split = Split.of(assembly, console.isTerminal() ? console.width() : PLAIN_COLUMNS);
    if (run.data().placement().isLocal()) {
      say(
          "%s train on their nodes' local data (%s); evaluation on %s with %s: %d validation, %d test"
              .formatted(
                  NumberFormats.learners(run.learners()),
                  run.data().split(),
                  run.data().source(),
                  NumberFormats.features(featureCount(assembly)),
                  assembly.data().validation().size(),
                  assembly.data().test().size()));
    } else {
      say(
          "%s: %s %s %d training samples%s (%s); %d validation, %d test"
              .formatted(
                  SourceSpec.displayName(run.data().source().text()),
                  NumberFormats.learners(run.learners()),
                  run.learners() == 1 ? "has" : "share",
                  assembly.trainingRows(),
                  assembly.data().train().dataset() == null
                      ? " with " + NumberFormats.features(featureCount(assembly))
                      : "",
                  run.data().split(),
                  assembly.data().validation().size(),
                  assembly.shards().isPresent()
                      ? assembly.description().data().plan().testRows()
                      : assembly.data().test().size()));
    }
    assembly.data().notes().forEach(note -> say("  " + note));
    run.privacy().weakDeltaWarning(assembly.data().train().size()).ifPresent(console::warn);
    if (!run.data().placement().isLocal()) {
      say(shortened(split.shown()));
    }
    say("");
    return split;
  }

  /** Counts an embedded categorical column once, and a one-hot column once per category. */
  private static int featureCount(RunAssembly assembly) {
    return assembly.embeddings().isEmpty()
        ? assembly.data().train().features()
        : assembly.data().schema().columns().stream()
            .mapToInt(column -> column.isCategorical() ? 1 : column.features())
            .sum();
  }

  /** Truncates a long partition table; the run directory has the full one. */
  private static String shortened(String table) {
    List<String> lines = table.lines().toList();
    return lines.size() <= TABLE_LINES
        ? table
        : String.join("\n", lines.subList(0, TABLE_LINES))
            + "\n… and "
            + NumberFormats.count(lines.size() - TABLE_LINES)
            + " more in split.txt";
  }

  private void train(RunAssembly assembly, Split split, RunDisplay page)
      throws InterruptedException {
    prepareToGoOn(assembly);
    if (trainer.outlivesClient()) {
      interruption.detachOnHangUp();
    }
    if (trainer instanceof RemoteTrainer remote) {
      remote.onAccepted(() -> {
        if (detaches && !interruption.isRequested()) {
          throw new Detached();
        }
        say(
            "run %s continues if this terminal closes; reattach with: %s"
                .formatted(run.id(), resumeCommand()));
      });
    }
    EarlierRun begun = request.begun();
    Consumer<MetricsRow> evaluations = EvaluationLines.ifRequested(console::println, Map.of());
    try (MetricsCsv metrics = begun == null ? directory.openMetrics() : begun.openMetrics()) {
      trainer.train(
          assembly,
          directory,
          page.showing(row ->
              (begun == null ? Optional.of(row) : begun.following(row).filter(this::isNew))
                  .ifPresent(whole -> {
                    metrics.append(whole);
                    lastRowNs = SystemNanoClock.INSTANCE.nanoTime();
                    firstRowNs = rows.isEmpty() ? lastRowNs : firstRowNs;
                    rows.add(whole);
                    evaluations.accept(whole);
                  })),
          result -> {
            interruption.stopOnHangUp();
            page.enter("fetching the models");
            if (report == null && request.config().isReportDrawn()) {
              report = ReportWriter.findInBackground();
            }
            outcome = result;
            MetricsSeries series = new MetricsSeries(request.name(), rows);
            results = new ResultFiles(request, directory, result, split, series, evaluator);
          });
    }
  }

  /** The curve from the nodes overlaps with the first events of a run in progress. */
  private boolean isNew(MetricsRow row) {
    return rows.isEmpty() || row.seconds() > rows.getLast().seconds();
  }

  /** Unwinds the wait for a run that goes on without this process. */
  private static final class Detached extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private void say(String line) {
    if (!request.quiet()) {
      text.println(line);
    }
  }
}
