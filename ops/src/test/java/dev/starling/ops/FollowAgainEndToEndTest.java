package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Versions;
import dev.starling.ops.resume.ResumeNote;
import dev.starling.platform.Daemons;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run on a standing cluster whose submitter, a process of its own, is killed. */
@Tag("system")
@Tag("concurrent")
class FollowAgainEndToEndTest {
  private static final int LEARNERS = 4;

  /** Longer than any test: a run here ends when it is told to. */
  private static final long SECONDS = 3_600;

  private static final long TIMEOUT_SECONDS = 120;

  @TempDir private Path folder;

  private final String cluster = "follow-" + ProcessHandle.current().pid();

  @Test
  void shouldWriteAllResultsWhenItFollowsTheRunAgain() throws Exception {
    Path out = folder.resolve("run");
    try (ClusterNode node = start();
        ClusterClient client = clientOf(node)) {
      assertThat(kill(submit(node, out), out, "HUP")).isEqualTo(ExitCode.INTERRUPTED.number());
      List<MetricsRow> before = RunDirectory.ofStopped(out).readMetrics();

      CompletableFuture<Capture> following = Daemons.supply("resume", () -> resume(node, out));
      await("more rows", () -> following.isDone() || rows(out) >= before.size() + 2);
      client.endRun(client.status().runId());
      Capture followed = following.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      assertThat(followed.exit()).as(followed.err()).isEqualTo(ExitCode.OK);
      assertThat(followed.err()).contains(" is in progress: following it");
      List<MetricsRow> rows = requireResults(out);
      assertThat(rows.subList(0, before.size())).isEqualTo(before);

      assertThat(resume(node, out).err())
          .contains("cannot be resumed: its run saved no checkpoints (checkpoint.dir)");
    }
  }

  @Test
  void shouldWriteTheResultsOfARunThatEndedMeanwhileAndOfNoOther() throws Exception {
    Path out = folder.resolve("run");
    try (ClusterNode node = start();
        ClusterClient client = clientOf(node)) {
      kill(submit(node, out), out, "KILL");
      assertThat(Capture.of("train", "--resume", out.toString()).err())
          .contains("it was submitted to a cluster: reattach with --cluster HOST");
      client.endRun(client.status().runId());
      await("the end of the run", () -> client.status().runId().isEmpty());

      Capture fetched = resume(node, out);
      assertThat(fetched.exit()).as(fetched.err()).isEqualTo(ExitCode.OK);
      assertThat(fetched.err()).contains(" has ended: downloading its results");
      assertThat(fetched.out())
          .containsPattern("total time +[0-9]")
          .contains("--resume needs a run with --set checkpoint.dir");
      await("the release of the results", () -> client.status().waiting().isEmpty());
      requireResults(out);

      RunDirectory other = RunDirectory.create(folder.resolve("other"));
      other.write(other.config(), Files.readString(out.resolve("config.conf")));
      new ResumeNote("some-run", Versions.starling(), 0, "", Optional.empty(), false).write(other);
      Capture refused = resume(node, other.root());
      assertThat(refused.exit()).isEqualTo(ExitCode.USAGE);
      assertThat(refused.err().strip())
          .isEqualTo(
              "starling: run some-run is not in progress, this cluster does not have its results, and it saved no checkpoints (checkpoint.dir)");
    }
  }

  @Test
  void shouldTurnToTheCheckpointsIfTheLastAttemptDidNotStart() throws Exception {
    RunConfig config =
        RunConfig.load(Optional.empty(), List.of("data.source=digits", "checkpoint.dir=saved"));
    RunDirectory out = RunDirectory.create(folder.resolve("run"));
    out.write(out.config(), config.render());
    new ResumeNote("refused", Versions.starling(), 0, "", Optional.empty(), false).write(out);
    try (ClusterNode node = start();
        ClusterClient client = clientOf(node)) {
      BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();
      client.submit(
          config.describe("refused").withDataFingerprint("other data"), List.of(), events::add);
      await("the refusal", () -> events.stream().anyMatch(RunEvent.Refused.class::isInstance));

      assertThat(resume(node, out.root()).err())
          .contains("run refused did not start (", "holds no checkpoint of run refused");
    }
  }

  private static List<MetricsRow> requireResults(Path out) {
    RunSummary summary = RunDirectory.open(out).readSummary();
    assertThat(summary.run().exit()).isEqualTo("interrupted");
    assertThat(summary.resumed()).isNull();
    assertThat(out.resolve("report.html")).isNotEmptyFile();
    assertThat(out.resolve("model.npy")).isNotEmptyFile();
    for (int learner = 0; learner < LEARNERS; learner++) {
      assertThat(out.resolve("models").resolve(learner + ".npy")).isNotEmptyFile();
    }
    List<MetricsRow> rows = RunDirectory.open(out).readMetrics();
    assertThat(rows).isSortedAccordingTo(Comparator.comparingDouble(MetricsRow::seconds));
    assertThat(rows.get(rows.size() - 1).updatesMin())
        .isPositive()
        .isEqualTo(summary.run().updatesPerLearner());
    return rows;
  }

  private Capture resume(ClusterNode node, Path out) {
    return Capture.of(
        "train",
        "--resume",
        out.toString(),
        "--cluster",
        node.address(),
        "--cluster-name",
        cluster);
  }

  private Process submit(ClusterNode node, Path out) throws IOException {
    List<String> command = StarlingJvm.command("-Xmx256m");
    // A JVM that inherits an ignored SIGHUP, as under nohup, installs no handler.
    command.addAll(0, List.of("env", "--default-signal=HUP"));
    command.add("train");
    command.addAll(List.of("--cluster", node.address(), "--cluster-name", cluster));
    command.addAll(
        List.of("--learners", "4", "--data", "digits", "--model", "softmax", "--split", "iid"));
    command.addAll(List.of("--clock", "paced", "--update-rate", "30"));
    command.addAll(List.of("--seconds", Long.toString(SECONDS)));
    command.addAll(List.of("--no-bounds", "--quiet", "--out", out.toString()));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(out.resolveSibling("log").toFile())
        .start();
  }

  /** Signals the process once the curves have begun, and returns its exit code. */
  private static int kill(Process process, Path out, String signal) throws Exception {
    try {
      await(out.resolveSibling("log").toString(), () -> !process.isAlive() || rows(out) >= 2);
      assertThat(process.isAlive()).as(Files.readString(out.resolveSibling("log"))).isTrue();
      new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()).start().waitFor();
      return process.onExit().get(TIMEOUT_SECONDS, TimeUnit.SECONDS).exitValue();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static long rows(Path out) {
    try (Stream<String> lines = Files.lines(out.resolve("metrics.csv"))) {
      return lines.count() - 1;
    } catch (IOException notThereYet) {
      return 0;
    }
  }

  private ClusterClient clientOf(ClusterNode node) {
    return ClusterClient.connect(
        cluster, HostPort.parse(node.address(), 0), Optional.empty(), ConfigFactory.empty());
  }

  private static void await(String what, BooleanSupplier isSo) {
    long deadlineNs =
        SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!isSo.getAsBoolean()) {
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).as(what).isLessThan(deadlineNs);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  private ClusterNode start() {
    NodeSettings settings =
        NodeSettings.builder(cluster, "only", "127.0.0.1").aeronDirectory(folder).build();
    return ClusterNode.start(
        settings,
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }
}
