package dev.starling.ops.options;

import dev.starling.config.DataDownload;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.config.Sharding;
import dev.starling.config.SiteConfig;
import dev.starling.model.TorchSpec;
import dev.starling.ops.request.TrainRequest;
import dev.starling.ops.resume.DetachedRun;
import dev.starling.ops.resume.EarlierRun;
import dev.starling.ops.resume.ResumeNote;
import dev.starling.ops.resume.RunStorage;
import dev.starling.ops.resume.StoppedRun;
import dev.starling.ops.runs.RunId;
import dev.starling.ops.runs.RunStore;
import dev.starling.ops.sites.SiteSelection;
import dev.starling.ops.sites.SitesOutput;
import dev.starling.ops.sites.SitesRequest;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.terminal.LoadingLines;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.ops.terminal.ShellWord;
import dev.starling.python.PythonCode;
import dev.starling.run.Checkpoints;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/**
 * Options for a run's configuration and output. {@code train} and {@code simulate} share these and
 * the options of {@link TrainKeyOption}, so changing the command name is enough to move a run
 * between real and virtual time.
 */
public final class TrainOptions {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "A configuration file (HOCON); --set and options override it.")
  private Path file;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Sets any key of the configuration; may be repeated.")
  private List<String> sets = List.of();

  @Option(
      names = "--dry-run",
      description =
          "Prints each value that Starling derives, with its reason, and trains nothing. With --sites, it surveys the sites first.")
  private boolean dryRun;

  @Option(
      names = "--resume",
      paramLabel = "RUN_DIR",
      description =
          "Resumes an interrupted run from its learners' checkpoints. With --cluster,"
              + " reattaches to the run that was submitted from RUN_DIR, or fetches its"
              + " results if it has ended. Cannot be combined with options that"
              + " change the run. Not for 'starling simulate'.")
  private Path resumed;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "json: prints summary.json and nothing else on standard output.",
      defaultValue = "text")
  private OutputFormat format;

  @Option(names = "--quiet", description = "Prints the summary only.")
  private boolean quiet;

  @Option(
      names = "--average",
      description = "Also writes the mean of all models, as model-average.npy.")
  private boolean average;

  @Option(
      names = "--compare",
      paramLabel = "RUN",
      description =
          "An earlier run to plot beside this one, by directory or short name; may be"
              + " repeated.")
  private List<Path> compared = List.of();

  @Mixin TrustOption trust;

  @Mixin private WebOption web;

  @Mixin private TimelineOption timeline;

  /**
   * Validates the options, warns of settings that have no effect, and builds the request.
   *
   * @throws IllegalArgumentException if an option is invalid; the message is one line
   */
  public TrainRequest request(Console console, RunCommand command) {
    return resumed == null
        ? newRun(console, command, overrides -> overrides)
        : goingOn(StoppedRun.find(resumed, RunStorage.LOCAL));
  }

  /**
   * Like {@link #request}, for a run on several nodes, which shard a large table.
   *
   * @param cluster see {@link Sharding#forNodes}
   */
  public TrainRequest requestForNodes(
      Console console,
      RunCommand command,
      RunStorage storage,
      Supplier<Sharding.Machines> cluster) {
    return resumed == null
        ? newRun(
            console,
            command,
            overrides ->
                Sharding.forNodes(
                    Optional.ofNullable(file),
                    storage.data().complete(Optional.ofNullable(file), overrides),
                    cluster))
        : goingOn(StoppedRun.find(resumed, storage));
  }

  /** Returns the keys that concern this machine, such as its certificates. Reads no data. */
  public RunConfig ownConfig() {
    if (resumed != null) {
      return RunConfig.open(RunDirectory.ofStopped(resumed));
    }
    return SiteConfig.own(
        Optional.ofNullable(file),
        TrainKeyOption.overrides(sets, TrainKeyOption.given(spec.commandLine().getParseResult())));
  }

  /**
   * Returns the run named by {@code --resume} as it was submitted to a cluster.
   *
   * @return empty if the run already has results and so cannot be followed
   * @throws IllegalArgumentException as {@link #request}
   */
  public Optional<TrainRequest> abandoned(DataDownload data) {
    return DetachedRun.find(resumed, data).map(this::goingOn);
  }

  /**
   * Validates the options of a run among sites.
   *
   * @throws IllegalArgumentException as {@link #request}
   */
  public SitesRequest sitesRequest(SiteSelection selection) {
    ParseResult parsed = spec.commandLine().getParseResult();
    for (String option : List.of("--resume", "--web", "--timeline", "--average", "--compare")) {
      if (parsed.hasMatchedOption(option)) {
        throw new IllegalArgumentException(
            option
                + " cannot be combined with --sites: the submitter gets one mixed model and the sites' scores, and nothing of a single learner");
      }
    }
    Map<TrainKeyOption, String> given = TrainKeyOption.given(parsed);
    try {
      return new SitesRequest(
          new SiteConfig(Optional.ofNullable(file), TrainKeyOption.overrides(sets, given)),
          selection);
    } catch (IllegalArgumentException fault) {
      throw namingTheOption(fault, given);
    }
  }

  public SitesOutput sitesOutput(Console console) {
    return new SitesOutput(console, format == OutputFormat.JSON, quiet);
  }

  public boolean isResume() {
    return resumed != null;
  }

  /** Returns whether {@code --resume} names a run that was submitted with {@code --send-data}. */
  public boolean resumesSentData() {
    return resumed != null && ResumeNote.read(RunDirectory.ofStopped(resumed)).sendsData();
  }

  /** Returns whether the configuration file can be read only once. */
  public boolean isConfigPiped() {
    return file != null && !Files.isRegularFile(file);
  }

  public boolean isDryRun() {
    return dryRun;
  }

  private TrainRequest newRun(
      Console console, RunCommand command, UnaryOperator<List<String>> completion) {
    Map<TrainKeyOption, String> given = TrainKeyOption.given(spec.commandLine().getParseResult());
    if (!dryRun && !given.getOrDefault(TrainKeyOption.OUT, "").isBlank()) {
      // Analyzing the data may take minutes, and the run claims its directory only afterwards.
      RunDirectory.requireFresh(Path.of(given.get(TrainKeyOption.OUT)));
    }
    if (!dryRun && PythonCode.isNamedBy(given.getOrDefault(TrainKeyOption.MODEL, ""))) {
      TorchSpec.prepare();
    }
    RunConfig config;
    RunDescription run;
    try {
      config =
          LoadingLines.during(
              console,
              quiet,
              "analyzing the data",
              () ->
                  RunConfig.load(
                      Optional.ofNullable(file),
                      completion.apply(TrainKeyOption.overrides(sets, given))));
      run = config.describe();
      run = run.withId(RunId.next(run.seed()));
    } catch (IllegalArgumentException fault) {
      throw namingTheOption(fault, given);
    }
    console.warn(config.warnings(command));
    Path directory = config.outputDirectory().orElse(RunStore.DEFAULT.resolve(run.id()));
    boolean isResumableHere =
        (command == RunCommand.TRAIN || command == RunCommand.LOCAL) && StoppedRun.isResumable(run);
    Checkpoints checkpoints =
        isResumableHere ? run.checkpoints().onOneMachine() : run.checkpoints();
    return request(
        config, run.withCheckpoints(StoppedRun.inside(directory, checkpoints)), directory, null);
  }

  /**
   * Builds the request from the run directory alone, and rejects options that would change the run.
   */
  private TrainRequest goingOn(EarlierRun begun) {
    Stream<String> typed =
        Stream.concat(
            TrainKeyOption.given(spec.commandLine().getParseResult()).keySet().stream()
                .map(TrainKeyOption::option),
            Stream.of("--config", "--set")
                .filter(spec.commandLine().getParseResult()::hasMatchedOption));
    typed
        .findFirst()
        .ifPresent(option -> {
          throw new IllegalArgumentException(
              "%s cannot be combined with --resume: the run continues with the settings in %s"
                  .formatted(option, begun.directory().config()));
        });
    return request(begun.config(), begun.run(), begun.directory().root(), begun);
  }

  private TrainRequest request(
      RunConfig config, RunDescription run, Path directory, EarlierRun begun) {
    List<Path> earlier = compared.stream().map(RunStore::locate).toList();
    ComparedRuns runs = ComparedRuns.of(directory, run.steps().schedule(), earlier);
    return new TrainRequest(
        config,
        run,
        directory,
        dryRun,
        format == OutputFormat.JSON,
        quiet,
        isVerbose(),
        average,
        runs.name(),
        runs.others(),
        command(),
        web.address(),
        timeline.file(directory),
        begun);
  }

  /** Reads {@code --verbose}, which belongs to the root command. */
  private boolean isVerbose() {
    OptionSpec verbose = spec.root().findOption("--verbose");
    return verbose != null && Boolean.TRUE.equals(verbose.getValue());
  }

  /** Appends the option's name to an error that mentions only the key which the option sets. */
  private static IllegalArgumentException namingTheOption(
      IllegalArgumentException fault, Map<TrainKeyOption, String> given) {
    String message = String.valueOf(fault.getMessage());
    return given.keySet().stream()
        .filter(option -> message.contains(option.key()))
        .findFirst()
        .map(option ->
            new IllegalArgumentException(
                message + " (" + option.option() + " sets " + option.key() + ")", fault))
        .orElse(fault);
  }

  private String command() {
    return Stream.concat(
            Stream.of(spec.root().name()),
            // The original arguments start with the subcommand's name.
            spec.commandLine().getParseResult().originalArgs().stream())
        .map(ShellWord::of)
        .collect(Collectors.joining(" "));
  }
}
