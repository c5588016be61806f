package dev.starling.ops.command;

import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.options.TrustOption;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Versions;
import dev.starling.ops.results.KernelRecord;
import dev.starling.ops.results.RunHashes;
import dev.starling.ops.terminal.WorkProgress;
import dev.starling.ops.training.VirtualTrainer;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import dev.starling.sim.VirtualOptions;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.VirtualRunListener;
import dev.starling.stored.FormerEncoding;
import dev.starling.stored.Releases;
import dev.starling.summary.RunIdentity;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling replay}: checks that a simulated run or a recorded learner is reproducible. */
@Command(
    name = "replay",
    header = "Replays a simulated run or a recorded learner and verifies the result.",
    description = {
      "",
      "For a run of 'starling simulate', reruns the stored configuration without"
          + " writing files and compares two hashes. The trace hash (times, peers, versions)"
          + " must match on every machine; the parameter hash must match on a"
          + " processor that can run the recorded BLAS kernels, which replay selects.",
      "",
      "For a run of 'starling train --record LEARNER', feeds the recorded inputs to a"
          + " new learner in virtual time, compares its effects in order, and checks that the"
          + " final model is bit-identical.",
      "",
      "Exits with code 0 if everything matches, and 1 otherwise.",
      ""
    })
public final class ReplayCommand extends BaseCommand implements Callable<Integer> {
  private static final String VIRTUAL = "virtual";
  private static final String INTERRUPTED = "interrupted";

  @Parameters(paramLabel = "RUN_DIR", description = "The directory of a run.")
  private Path folder;

  @Option(names = "--quiet", description = "Prints the comparison only.")
  private boolean quiet;

  @Mixin TrustOption trust;

  @Override
  public Integer call() {
    RunDirectory directory = RunDirectory.open(folder);
    RunIdentity first = directory.readSummary().run();
    KernelRecord.select(directory.versions()).ifPresent(console::warn);
    if (!first.host().equals(VIRTUAL)) {
      boolean same = RecordedLearner.replay(directory, first.id(), console);
      return conclude(same, directory);
    }
    Optional<RunHashes> hashes = RunHashes.read(directory);
    if (hashes.isEmpty()) {
      throw new IllegalArgumentException(
          directory.versions() + " contains no hashes to compare with");
    }
    VirtualOutcome again = again(directory, first);
    if (interruption.isRequested()) {
      return ExitCode.INTERRUPTED.number();
    }
    boolean same = compare(hashes.get(), RunHashes.of(again));
    return conclude(same, directory);
  }

  /** Names another release as a possible cause of a difference, and returns the exit code. */
  private int conclude(boolean same, RunDirectory directory) {
    if (same) {
      return ExitCode.OK.number();
    }
    String release = Releases.ofRun(directory);
    if (!release.equals(Versions.starling())) {
      console
          .people()
          .println(
              "starling: the run comes from release %s, and this is %s, which may compute other numbers. To verify the run, replay it with its own release"
                  .formatted(release, Versions.starling()));
    }
    return ExitCode.FAILED.number();
  }

  private VirtualOutcome again(RunDirectory directory, RunIdentity first) {
    RunConfig config = RunConfig.open(directory);
    RunDescription run =
        FormerEncoding.restore(
            directory, StoredSplit.restore(directory, config.describe(first.id())));
    VirtualOptions options = VirtualOptionsReader.read(config.virtual(), run);
    interruption.note();
    try (WorkProgress view = WorkProgress.on(console, "replay", quiet)) {
      return VirtualRun.run(RunAssembly.open(run), options, new Follower(first, view));
    }
  }

  /** Prints the trace and parameter hashes, and returns true if both match. */
  private boolean compare(RunHashes then, RunHashes now) {
    boolean trace = line("trace hash", then.trace(), now.trace());
    boolean parameters = line("parameter hash", then.parameters(), now.parameters());
    if (trace && !parameters) {
      console
          .people()
          .println(
              "starling: the trace matches but the parameters differ: the processor,"
                  + " BLAS library or model code differs from the original run");
    }
    return trace && parameters;
  }

  private boolean line(String name, long then, long now) {
    boolean same = then == now;
    console
        .result()
        .println(
            "%-15s %s  %s"
                .formatted(
                    name,
                    RunHashes.hex(then),
                    same ? "equal" : "differs: now " + RunHashes.hex(now)));
    return same;
  }

  /** Shows progress, and stops the replay where the original run was interrupted, if it was. */
  private final class Follower implements VirtualRunListener {
    private final double endSeconds;
    private final WorkProgress view;
    private boolean atEnd;

    private Follower(RunIdentity first, WorkProgress view) {
      endSeconds = first.exit().equals(INTERRUPTED) ? first.seconds() : Double.POSITIVE_INFINITY;
      this.view = view;
    }

    @Override
    public void onRow(MetricsRow row, double share) {
      atEnd = row.seconds() >= endSeconds;
      view.show(share, VirtualTrainer.line(row));
    }

    @Override
    public boolean isInterrupted() {
      return atEnd || interruption.isRequested();
    }
  }
}
