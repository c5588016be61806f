package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.config.RunConfig;
import dev.starling.data.Digests;
import dev.starling.learning.Learner;
import dev.starling.metrics.EvaluationLines;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.report.experiment.ExperimentRun;
import dev.starling.ops.report.experiment.ResultsPage;
import dev.starling.ops.results.KernelRecord;
import dev.starling.ops.results.ModelFiles;
import dev.starling.ops.terminal.ShellWord;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import dev.starling.rundir.StoredSplit;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.sim.experiment.TrialPlan;
import dev.starling.sim.sweep.SweepRows;
import dev.starling.sim.trial.RealTrials;
import dev.starling.sim.trial.TrialOutput;
import dev.starling.sim.trial.VirtualTrials;
import dev.starling.summary.SummaryJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling experiment}: runs a parameter sweep and compares it with theory. */
@Command(
    name = "experiment",
    header = "Runs an experiment in virtual or real time and compares it with theory.",
    description = {
      "",
      "An experiment file states a claim, the criteria that would refute it, and a"
          + " parameter sweep. Each run's result is saved when the run ends, so an"
          + " interrupted experiment resumes when it is started again.",
      ""
    },
    footer = {
      "",
      "Keys of an experiment file:",
      "  claim, refuted-by       what the experiment should show, and what would refute it",
      "  engine                  learners trains models; staleness tracks only versions, for very",
      "                          many learners; groups simulates the members of a group",
      "  measure                 the metrics; an unknown name is refused with a list of all",
      "  seeds                   the runs per point, 20 by default",
      "  sweep                   a block with any keys of a run; a list is varied. Unlike train,",
      "                          an experiment defaults to gossip and to 16 learners",
      "  arms                    curves that differ in several keys, each with a label, and",
      "                          optionally with its own seed and seeds",
      "  reference.METRIC        in an arm, a published figure and its source, for the tables",
      "  from                    other settings, such as shorter runs, for many learners",
      "  ranking                 ranks the arms for each value of this key, with one panel for",
      "                          each value of the key that across names",
      "  across                  the swept key for the x axis, such as run.topology",
      "  against                 a measured metric for the x axis, in place of a swept key, with",
      "                          one curve per arm",
      "  horizontal, vertical    the scale of an axis: linear or logarithmic",
      "  axes                    min, max and label by the metric or key on an axis, as in",
      "                          axes.worst-accuracy { min = 60, label = Accuracy }",
      "                          For learning curves, y is axes.curves, and x is axes.curves-seconds,",
      "                          axes.curves-steps or axes.curves-megabytes",
      "  templates               blocks that arms share by HOCON substitution",
      "  measuring.evaluation    in a sweep, an interval such as 100ms records learning curves",
      "  trial.target-accuracy   the test accuracy for target-seconds; by default the validation",
      "                          accuracy of run.until, or else 0.8",
      "  trial.time              real, the default with --jvms or --cluster, or virtual",
      "Keys that tune the learning rate, in a sweep or an arm:",
      "  trial.step-sizes        candidate learning rates, such as \"0.1, 0.2\"; the best",
      "                          validation score (run.monitor) of the worst learner wins",
      "  trial.step-size-factor  extends the candidates by this factor, from 1.1 to 2, until the",
      "                          best is not at an end; fails beyond 10,000 times the start",
      "  trial.condition         a name and overrides, such as \"loss: network.loss=0.2\", which",
      "                          do not apply during tuning; algorithm.compression?=rotated:4",
      "                          applies only to algorithms that can compress",
      "With a factor or a condition, each arm is tuned once, on the seeds 0, -1 and -2. tuning.csv"
          + " keeps the losses, so a resumed experiment does not tune again.",
      "",
      "Keys of a sweep with engine = groups, and their defaults:",
      "  group.members           4; up to 64",
      "  group.steps             200; the mean steps per member",
      "  group.step-seconds      0.1; the time of a step, which varies by up to a tenth",
      "  link.megabits           1000; each member's uplink",
      "  link.latency-seconds    0.001; the one-way delay",
      "  The options of a member are group.staleness-target (2), group.equal-weight (false),",
      "  group.pushes-per-step (2), group.bits (auto) and group.max-lead (0). The keys run.model,",
      "  data.source, data.split, steps.size, steps.batch and clock.speeds are those of a run.",
      "",
      "Plots:",
      "  The axes fit the data, and need not include 0. The title counts the points that lie beyond the",
      "  limits or have no x value. The legend marks a series that ignores a swept key. Theory is drawn",
      "  only where its assumptions hold; an algorithm that sends after its updates, such as swift, has",
      "  none.",
      "",
      "Learning curves:",
      "  A curve covers up to virtual.evaluated-learners learners, and begins after the first interval.",
      "  The seeds are interpolated linearly at 50 positions. A curve ends with its shortest seed, and",
      "  has no value where a learner has diverged. With trial.repeats, a seed's curve is that of its",
      "  first repeat. The baselines of trial.method have no curve.",
      "  Up to 48 curves share a plot. With more than eight, the plot omits the confidence intervals,",
      "  and up to six further plots for each axis show them arm by arm.",
      "  The time to a target has the resolution of measuring.grid, or with run.until that of",
      "  measuring.evaluation. Both are 20 ms unless you set them, or set run.patience.",
      "",
      "Examples:",
      "  starling experiment list",
      "  starling experiment staleness-law",
      "  starling experiment staleness-law --set 'sweep.learners=[10, 100]' --seeds 5 --out small",
      "  starling experiment mine.conf --jobs 4",
      "  starling experiment law-on-jvms --jvms 4",
      "  starling experiment all"
    })
public final class ExperimentCommand extends BaseCommand implements Callable<Integer> {
  private static final String LIST = "list";
  private static final String ALL = "all";
  private static final String RUNS = "runs";

  @Parameters(
      paramLabel = "NAME|FILE|list|all",
      description =
          "A bundled experiment, a file, 'list' to list the bundled experiments, or"
              + " 'all' to run all but those that take hours and collect the results on one"
              + " page.")
  private String name;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Sets any key of the file; may be repeated.")
  private List<String> sets = List.of();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Number of seeds per point of the sweep. Default: the file's setting.")
  private Integer seeds;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      description =
          "Number of parallel runs in virtual time; results do not depend on it. Default: ${DEFAULT-VALUE}",
      defaultValue = "2")
  private int jobs;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Output directory. Default: runs/NAME, or runs/NAME-real in real time; with 'all', one directory per experiment"
              + " in runs.")
  private Path out;

  @Option(
      names = "--jvms",
      paramLabel = "N",
      description =
          "Runs in real time, on so many JVMs of this machine; --cluster does so on a cluster. Needs engine = learners.")
  private Integer jvms;

  @Option(
      names = "--keep-models",
      description =
          "Saves every learner's model under runs/ in the output directory; only in virtual time, and for runs that have no row yet.")
  private boolean keepsModels;

  /** Holds the models of the experiment that is running. */
  private volatile Path runs;

  @ArgGroup(exclusive = false)
  private SubmitOptions cluster;

  private final TrialOutput output =
      new TrialOutput() {
        @Override
        public Consumer<MetricsRow> rowsOf(TrialPlan plan, long seed) {
          return EvaluationLines.ifRequested(console::println, plan.settings(seed));
        }

        @Override
        public boolean keepsModels() {
          return keepsModels;
        }

        @Override
        public Consumer<Learner> modelsOf(TrialPlan plan, RunConfig config, RunAssembly assembly) {
          Check.argument(!assembly.description().isStaged(), "--keep-models needs run.stages = 1");
          String keys = SummaryJson.line(plan.settings(assembly.description().seed()));
          RunDirectory run = RunDirectory.at(runs.resolve(Digests.sha256(keys).substring(0, 12)));
          run.write(run.root().resolve("keys.json"), keys + "\n");
          ModelFiles.of(run, assembly).writeJson();
          // With these two, evaluate finds the run's own test rows.
          StoredSplit.write(run, assembly);
          run.write(run.config(), config.render());
          return learner -> run.writeLearner(learner.id(), learner.model().toArray());
        }
      };

  private TrialHost host = new VirtualTrials(output);

  @Override
  public Integer call() throws InterruptedException {
    if (name.equals(LIST)) {
      list();
      return ExitCode.OK.number();
    }
    if (seeds != null && seeds < 1) {
      throw new IllegalArgumentException("--seeds must be at least 1, was " + seeds);
    }
    Check.atLeast("--jobs", jobs, 1);
    if (jvms != null || cluster != null) {
      Check.argument(
          !keepsModels,
          "--keep-models works only in virtual time: remove it, or --jvms and --cluster");
      runInRealTime();
    } else if (name.equals(ALL)) {
      runAll(out == null ? Path.of(RUNS) : out);
    } else {
      Path directory = out == null ? Path.of(RUNS, ExperimentCatalogue.nameOf(name)) : out;
      loadKernelsOf(directory);
      run(asStartedIn(directory, open(name)), name, directory);
    }
    console.result().flush();
    return ExitCode.OK.number();
  }

  private void runInRealTime() throws InterruptedException {
    if (name.equals(ALL) || (jvms != null && cluster != null)) {
      throw new IllegalArgumentException(
          "real time needs one experiment, and either --jvms or --cluster");
    }
    int count = jvms == null ? 1 : jvms;
    Check.within("--jvms", count, 1, LocalCommand.MAX_JVMS);
    Path directory = out == null ? Path.of(RUNS, ExperimentCatalogue.nameOf(name) + "-real") : out;
    loadKernelsOf(directory);
    try (ExperimentNodes nodes =
        new ExperimentNodes(cluster, count, directory, console, interruption)) {
      host = new RealTrials(new VirtualTrials(output), nodes);
      run(open(name), name, directory);
    }
  }

  private void runAll(Path directory) throws InterruptedException {
    ExperimentCatalogue.quickNames().forEach(each -> loadKernelsOf(directory.resolve(each)));
    List<Experiment> experiments =
        ExperimentCatalogue.quickNames().stream().map(this::open).toList();
    for (Experiment each : experiments) {
      run(each, each.name(), directory.resolve(each.name()));
      console.result().println();
    }
    Path page = ResultsPage.write(directory, ExperimentCatalogue.quickNames());
    console.println("combined report: " + page);
  }

  /**
   * The first choice of BLAS kernels is final, and opening an experiment with a DL4J network makes
   * one. {@link #run} warns if the stored rows need other kernels.
   */
  private static void loadKernelsOf(Path directory) {
    KernelRecord.selectForExperiment(directory.resolve(SweepRows.FILE));
  }

  private Experiment open(String nameOrFile) {
    return ExperimentCatalogue.open(nameOrFile, sets, seedCount(), host);
  }

  private OptionalInt seedCount() {
    return seeds == null ? OptionalInt.empty() : OptionalInt.of(seeds);
  }

  /**
   * Returns an earlier release's definition if the directory holds its rows, else {@code current}.
   */
  private Experiment asStartedIn(Path directory, Experiment current) {
    if (!SweepRows.hasOtherColumns(directory, current)) {
      return current;
    }
    Optional<Experiment> earlier =
        ExperimentCatalogue.openEarlier(name, sets, seedCount(), host)
            .filter(each -> !SweepRows.hasOtherColumns(directory, each));
    if (earlier.isPresent()) {
      console.println(
          directory
              + " was started by an earlier release and continues with that release's arms, seeds and"
              + " learning rates. Choose another directory with --out for the current experiment.");
    }
    return earlier.orElse(current);
  }

  private void run(Experiment experiment, String typed, Path directory)
      throws InterruptedException {
    boolean isReal = experiment.points().stream().anyMatch(point -> point.trial().isRealTime());
    if (isReal != host.realNodes().isPresent()) {
      throw new IllegalArgumentException(
          isReal
              ? experiment.name()
                  + " has points with trial.time = real: add --jvms N or --cluster HOST"
              : "--jvms and --cluster need engine = learners, and a point with trial.time = real");
    }
    runs = directory.resolve("runs");
    Path rows = directory.resolve(SweepRows.FILE);
    KernelRecord.selectForExperiment(rows).ifPresent(console::warn);
    SweepProgress progress = new SweepProgress(console, SystemNanoClock.INSTANCE);
    List<String> table;
    try (RunLock held = RunLock.claim(RunDirectory.at(directory))) {
      KernelRecord.recordForExperiment(rows);
      table = ExperimentRun.run(experiment, directory, isReal ? 1 : jobs, command(typed), progress);
    }
    console.println("Claim under test: " + experiment.claim());
    console.result().println();
    table.forEach(console.result()::println);
    console.result().println();
    console.println("report: " + directory.resolve("report.html"));
  }

  private void list() {
    for (String each : ExperimentCatalogue.names()) {
      Experiment experiment =
          ExperimentCatalogue.open(each, List.of(), OptionalInt.empty(), new VirtualTrials());
      console.println(each + " (" + experiment.runs() + " runs)");
      console.println("    Claim under test: " + experiment.claim());
    }
    console.result().flush();
  }

  /**
   * Returns the command that reproduces the results. Omits {@code --out} and {@code --jobs}, which
   * do not affect them.
   */
  private String command(String typed) {
    List<String> words = new ArrayList<>(List.of("starling", "experiment", typed));
    if (seeds != null) {
      words.addAll(List.of("--seeds", seeds.toString()));
    }
    if (jvms != null || cluster != null) {
      words.addAll(
          jvms == null ? List.of("--cluster", cluster.node) : List.of("--jvms", "" + jvms));
    }
    sets.forEach(set -> words.addAll(List.of("--set", set)));
    return words.stream().map(ShellWord::of).collect(Collectors.joining(" "));
  }
}
