package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Detached runs of several users on real nodes, which restart before the results are fetched. */
@Tag("system")
@Tag("concurrent")
class SharedClusterTest {
  private static final String TRAIN =
      "train --detach --model softmax --learners 2 --update-rate 20 --no-baselines --set output.report=false";

  private final Path folder;
  private final NodesHere nodes;
  private ClusterNode contact;

  SharedClusterTest(@TempDir Path folder) {
    this.folder = folder;
    nodes = new NodesHere("shared", folder);
  }

  @Test
  void shouldQueueProtectAndKeepRunsThroughARestartOfAllNodes() throws Exception {
    Path table = writeTable();
    String first;
    String sent;
    try (ClusterNode n1 = start("n1");
        ClusterNode n2 = start("n2", n1)) {
      nodes.await(n2, "n1", "n2");
      contact = n1;
      first = detach("first", "--data digits --seconds 3600");
      String cancelled = detach("cancelled", "--data digits");
      sent = detach("sent", "--send-data --seconds 3 --data " + table);
      Files.delete(table);
      assertThat(run("status").out())
          .contains("submitted by ", "1: run " + cancelled, "2: run " + sent);
      assertThat(run("stop " + cancelled).out()).contains("to leave the queue");
      assertThat(run("stop " + cancelled).err()).contains("neither in progress nor queued");

      assertThat(asBob("stop")).contains("belongs to ", "you are bob@", "--force");
      assertThat(asBob("stop --force " + first)).contains("asked run " + first + " to stop");
      assertThat(asBob("fetch " + sent + " --out " + folder.resolve("bob")))
          .contains("the nodes keep the results for ");
      assertThat(folder.resolve("bob/model.npy")).isNotEmptyFile();
    }
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("n1"))))
        .isEqualTo("rwx------");
    Path foreign = Files.createDirectory(folder.resolve("n2/run-foreign"));
    Files.writeString(foreign.resolve("build.txt"), "another build");
    Files.writeString(foreign.resolve("outcome.bin"), "starling results 7 0\n");

    try (ClusterNode n2 = start("n2");
        ClusterNode n1 = start("n1", n2)) {
      nodes.await(n1, "n1", "n2");
      contact = n2;
      Capture stopped = run("fetch " + first + " --out " + folder.resolve("elsewhere"));
      assertThat(stopped.exit()).as(stopped.err()).isEqualTo(ExitCode.FAILED);
      assertThat(stopped.err()).contains("was stopped by bob@").doesNotContain("no baselines");
      requireResults("elsewhere");

      Capture withoutData = run("fetch " + sent + " --out " + folder.resolve("sent"));
      assertThat(withoutData.exit()).as(withoutData.err()).isEqualTo(ExitCode.OK);
      assertThat(withoutData.err()).contains("no report and no baselines");
      requireResults("sent");
      assertThat(folder.resolve("sent/model.npy"))
          .hasSameBinaryContentAs(folder.resolve("bob/model.npy"));
      assertThat(run("fetch " + first + " --out " + folder.resolve("again")).err())
          .contains("no reachable node has results");
      assertThat(run("fetch foreign --out " + folder.resolve("foreign")).err())
          .contains("run foreign", "have format 7", "formats up to 2");
    }
    assertThat(foreign.resolve("outcome.bin")).exists();
    IoUtil.delete(foreign.toFile(), false);
    assertThat(folder.resolve("n1")).isDirectoryNotContaining("glob:**/run-*");
    assertThat(folder.resolve("n2")).isDirectoryNotContaining("glob:**/run-*");
  }

  @Test
  void shouldGoOnAfterARestartFromTheCheckpointsAndWithTheFilesOfSubmittersThatHaveGone()
      throws Exception {
    Path table = writeTable();
    Path edges = Files.writeString(folder.resolve("edges.txt"), "0 1\n");
    String files = " --send-data --data " + table + " --topology edges:" + edges;
    String running;
    String waiting;
    try (ClusterNode only = start("n1")) {
      contact = only;
      running = detach("running", "--seconds 3600 --set checkpoint.interval=0.1s" + files);
      waiting = detach("waiting", "--updates 5" + files);
      await(() -> Files.exists(folder.resolve("n1/checkpoints/" + running + "/1-0.checkpoint")));
    }
    Files.delete(table);
    Files.delete(edges);

    try (ClusterNode again = start("n1")) {
      contact = again;
      await(() -> !again.status().progress().isEmpty());
      assertThat(run("status").out()).contains("1: run " + waiting);
      run("stop " + running);
      Capture continued = run("fetch " + running + " --out " + folder.resolve("first"));
      assertThat(continued.err()).contains("restart 1 ", "from the checkpoints at ");
      assertThat(folder.resolve("first/model.npy")).isNotEmptyFile();
      Capture trained = run("fetch " + waiting + " --out " + folder.resolve("second"));
      assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);
    }
  }

  @Test
  void shouldResumeAFetchedRunWithoutAnOption() throws Exception {
    try (ClusterNode only = start("n1")) {
      contact = only;
      String id = detach("run", "--data digits --seconds 3600 --set checkpoint.interval=0.1s");
      Path saved = folder.resolve("n1/checkpoints/" + id);
      await(() -> Files.exists(saved.resolve("1-0.checkpoint")));
      run("stop " + id);
      assertThat(run("fetch " + id + " --out " + folder.resolve("run")).out())
          .contains("continue    starling train --resume");

      Capture resumed = run("train --detach --resume " + folder.resolve("run"));
      assertThat(resumed.err()).contains("2 of 2 learners from their checkpoints");
      assertThat(resumed.exit()).as(resumed.err()).isEqualTo(ExitCode.OK);
      run("stop " + id);
      run("fetch " + id + " --out " + folder.resolve("run"));
      assertThat(RunDirectory.open(folder.resolve("run")).readSummary().resumed().fromCheckpoint())
          .isEqualTo(2);
    }
  }

  @Test
  void shouldRefuseARunThatANodeCannotStore() throws Exception {
    Files.writeString(folder.resolve("n1"), "a file in place of the store");
    try (ClusterNode only = start("n1")) {
      contact = only;
      Capture refused = run(TRAIN + " --data digits --out " + folder.resolve("run"));

      assertThat(refused.exit()).isEqualTo(ExitCode.FAILED);
      assertThat(refused.err()).contains("node n1: cannot store the run on its disk");
    }
  }

  @Test
  void shouldServeResultsFromTheLanesIfTheyCannotBeWritten() throws Exception {
    try (ClusterNode only = start("n1")) {
      contact = only;
      String id = detach("run", "--data digits --seconds 3600");
      String next = detach("next", "--data digits --seconds 1");
      Files.writeString(folder.resolve("n1/run-" + id + "/models"), "a file in place of a folder");
      run("stop " + id);

      for (Capture fetched :
          List.of(
              run("fetch " + id + " --out " + folder.resolve("run")),
              run("fetch " + next + " --out " + folder.resolve("next")))) {
        assertThat(fetched.exit()).as(fetched.err()).isEqualTo(ExitCode.OK);
      }
      assertThat(folder.resolve("run/models/1.npy")).isNotEmptyFile();
    }
  }

  private Path writeTable() throws IOException {
    return Files.writeString(
        folder.resolve("rows.csv"),
        IntStream.range(0, 300)
            .mapToObj(row -> row % 17 + "," + row * 7 % 31 + "," + (row % 17 > 8 ? "yes" : "no"))
            .collect(Collectors.joining("\n", "a,b,label\n", "\n")));
  }

  private static void await(BooleanSupplier isSo) {
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.MINUTES.toNanos(2);
    while (!isSo.getAsBoolean()) {
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).isLessThan(deadlineNs);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
  }

  private void requireResults(String name) {
    RunDirectory directory = RunDirectory.open(folder.resolve(name));
    assertThat(List.of(directory.model(), directory.model(0), directory.model(1), directory.onnx()))
        .allMatch(Files::isRegularFile);
    List<MetricsRow> rows = directory.readMetrics();
    assertThat(rows).hasSizeGreaterThan(2);
    assertThat(rows.get(0).seconds()).isLessThan(rows.get(rows.size() - 1).seconds());
    assertThat(rows.get(rows.size() - 1).updatesMin())
        .isEqualTo(directory.readSummary().run().updatesPerLearner());
  }

  private ClusterNode start(String name, ClusterNode... seeds) {
    return ClusterNode.start(
        NodeSettings.builder(nodes.cluster(), name, "127.0.0.1")
            .aeronDirectory(folder)
            .dataCache(folder.resolve("cache"))
            .dataCacheBytes(1 << 20)
            .results(Optional.of(folder.resolve(name)))
            .joins(Arrays.stream(seeds).map(NodesHere::addressOf).toList())
            .build(),
        fault -> {
          throw new AssertionError("the node failed", fault);
        });
  }

  private String detach(String out, String options) {
    Capture submitted = run(TRAIN + " " + options + " --out " + folder.resolve(out));
    assertThat(submitted.exit()).as(submitted.err()).isEqualTo(ExitCode.OK);
    assertThat(submitted.out().lines()).hasSize(1);
    return submitted.out().strip();
  }

  private Capture run(String command) {
    return Capture.of(words(command).toArray(String[]::new));
  }

  private String asBob(String command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Stream.concat(StarlingJvm.command("-Xmx256m").stream(), words(command)).toList());
    builder.environment().put("USER", "bob");
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return output;
  }

  private Stream<String> words(String command) {
    return Stream.concat(
        Stream.of(command.split(" ", -1)),
        Stream.of("--cluster", contact.address(), "--cluster-name", nodes.cluster()));
  }
}
