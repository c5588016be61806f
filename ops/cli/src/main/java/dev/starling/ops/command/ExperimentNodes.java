package dev.starling.ops.command;

import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.config.RunConfig;
import dev.starling.measure.LinkTable;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.local.LocalCluster;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.ProcessMemory;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.results.Outcome;
import dev.starling.ops.runs.RunId;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.training.RunFollower;
import dev.starling.ops.training.TrainingRun;
import dev.starling.run.ModuleChecks;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.trial.RealTrials;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RateShortfall;
import dev.starling.summary.RunMeasurements;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import org.agrona.CloseHelper;

/**
 * The nodes of an experiment in real time: a long-running cluster, or JVMs on this machine. They
 * are reached or started with the settings of the first run that needs them, and serve all later
 * ones. The models stay on the nodes. Thread-safe.
 */
final class ExperimentNodes implements RealTrials.Nodes, AutoCloseable {

  /** Null for local JVMs. */
  private final SubmitOptions cluster;

  private final int jvms;
  private final Path logs;
  private final Console console;
  private final Interruption interruption;
  private final Set<String> awaited = new HashSet<>();
  private LocalCluster local;
  private ClusterClient client;
  private volatile RunFollower follower;
  private boolean hasEnded;

  ExperimentNodes(
      SubmitOptions cluster, int jvms, Path logs, Console console, Interruption interruption) {
    this.cluster = cluster;
    this.jvms = jvms;
    this.logs = logs;
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public String text() {
    return cluster == null ? NumberFormats.counted(jvms, "local JVM") : "a cluster";
  }

  @Override
  public synchronized RunMeasurements train(
      RunConfig config, BiConsumer<RunProgress, MetricsRow> reports) {
    if (hasEnded) {
      throw new IllegalStateException("the experiment has ended");
    }
    // A sweep begins its next run before it learns that this one has failed.
    hasEnded = true;
    if (client == null) {
      JvmFlags.require();
      client = cluster == null ? startJvms(config) : cluster.connect(config);
    }
    RunDescription asked = config.describe(RunId.next(config.describe().seed()));
    if (cluster != null && cluster.sends(asked, false)) {
      asked = asked.withData(asked.data().withSender(client.address()));
    }
    RunAssembly assembly = RunAssembly.open(asked);
    ModuleChecks.beforeTraining(assembly);
    RunDescription run = assembly.description();
    RunResult result = follow(run, reports);
    if (!result.failure().isEmpty() && !interruption.isRequested()) {
      throw TrainingRun.failureOf(result.failure(), result.stoppedBy());
    }
    if (result.end().isPremature() || !result.membershipEvents().departures().isEmpty()) {
      throw new RunFailedException(
          "run %s was stopped or lost a node; the same command resumes the experiment"
              .formatted(run.id()),
          null,
          interruption.isRequested() ? ExitCode.INTERRUPTED : ExitCode.FAILED);
    }
    RunMeasurements measured =
        Outcome.of(run, result, new LinkTable(run.learners(), 0, List.of())).measured();
    String name =
        "the run of %s with seed %d ".formatted(NumberFormats.learners(run.learners()), run.seed());
    RateShortfall.of(measured).ifPresent(missed -> console.warn(name + missed.problem().what()));
    hasEnded = false;
    return measured;
  }

  /** Ctrl-C ends the run, which a cluster would otherwise finish and keep. */
  private RunResult follow(RunDescription run, BiConsumer<RunProgress, MetricsRow> reports) {
    follower = RunFollower.withReportInterval(run.measuring().evaluationSeconds());
    follower.waitWhile(client::isWorthWaiting);
    Runnable end = () -> client.endRun(run.id());
    follower.onQueued(queued -> {
      if (awaited.add(queued.current().part().runId())) {
        console.note("waiting for a run of " + queued.current().owner());
      }
    });
    interruption.answerWith(end);
    try {
      client.submit(run, List.of(), follower::onEvent);
      return follower.follow(
          progress -> {
            reports.accept(progress, MetricsRow.of(progress, run, ProcessMemory.now()));
            if (interruption.isRequested()) {
              end.run();
            }
          },
          change -> {},
          share -> {});
    } catch (InterruptedException e) {
      end.run();
      Thread.currentThread().interrupt();
      throw new RunFailedException("interrupted while run " + run.id() + " was in progress", e);
    } finally {
      client.release(run, List.of());
      interruption.endAfter(() -> {});
    }
  }

  private ClusterClient startJvms(RunConfig config) {
    Path driver = config.aeronDirectory().orElseGet(EmbeddedDriver::defaultParent);
    // A later run may have more learners than this one.
    int lanes = LocalCluster.Plan.hardware(jvms, config.lanes(), driver).nodes().get(0).lanes();
    LocalCluster.Plan plan =
        LocalCluster.Plan.of(jvms, config.describe(), OptionalInt.of(lanes), driver);
    plan.notes().forEach(console::note);
    local = LocalCluster.start(plan, logs, Optional.empty());
    ClusterClient connected = local.connect();
    local.whenAllExited().thenAccept(cause -> follower.onEvent(new RunEvent.Failed(cause)));
    return connected;
  }

  @Override
  public synchronized void close() {
    hasEnded = true;
    CloseHelper.close(client);
    if (local != null) {
      local.dismiss();
      local.close();
    }
  }
}
