package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.ops.process.ExitCode;
import dev.starling.python.PythonWorker;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a run whose submitter and two nodes each see only their own files. */
@Tag("system")
class SeparateDisksTest {
  /** An absolute path that is another directory in each process. */
  private static final String OWN = "/proc/self/cwd/";

  private static final long TIMEOUT_SECONDS = 120;

  @TempDir private Path folder;
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void stopProcesses() throws InterruptedException {
    processes.forEach(Process::destroy);
    for (Process process : processes) {
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    }
  }

  @Test
  @Tag("long")
  void shouldTrainResumeAndWarmStartWithoutACommonFile() throws Exception {
    String address = startNode("a", "--share-data");
    startNode("b", "--join " + address);
    String train = "train --cluster " + address;
    String job = " --data t.csv --learners 4 --no-bounds --set output.report=false";
    Process first =
        start(
            "client",
            train
                + job
                + " --update-rate 50 --updates 400 --out first --set checkpoint.interval=0.2s --set checkpoint.dir="
                + OWN
                + "saved");
    await(
        "client",
        first,
        () -> Files.exists(folder.resolve("a/saved")) && Files.exists(folder.resolve("b/saved")));
    first.destroy();
    requireExit(first, ExitCode.INTERRUPTED);

    // Each node now has the checkpoints of the other's learners, and the submitter has no data.
    move("a/saved", "swapped");
    move("b/saved", "a/saved");
    move("swapped", "b/saved");
    move("client/cache", "deleted");
    requireExit(start("client", train + " --resume first"), ExitCode.OK);

    RunSummary resumed = RunDirectory.open(folder.resolve("client/first")).readSummary();
    assertThat(resumed.resumed().fromCheckpoint()).isEqualTo(4);
    assertThat(resumed.run().updatesPerLearner()).isEqualTo(400);
    // Learners without their checkpoints would count their updates from 0.
    assertThat(RunDirectory.open(folder.resolve("client/first")).readMetrics())
        .extracting(row -> row.updatesMean())
        .isSorted();

    requireExit(
        start("client", train + job + " --from first --updates 1 --out second"), ExitCode.OK);
    assertThat(RunDirectory.open(folder.resolve("client/second")).readSummary().accuracy().median())
        .isGreaterThan(0.9);
  }

  @Test
  @Tag("long")
  void shouldSendAShardedTableAlsoToALaterNodeAndAfterResuming() throws Exception {
    String address = startNode("a", "--full-errors");
    String train = "train --cluster " + address;
    Path parts = Files.createDirectories(folder.resolve("client/parts"));
    Files.copy(folder.resolve("a/data/t.csv"), parts.resolve("part-00000.csv"));
    Files.copy(folder.resolve("a/data/t.csv"), parts.resolve("part-00001.csv"));
    String job =
        " --data %sparts --set data.sharded=on --learners 2 --update-rate 20 --seconds 3600 --out run --set output.report=false --set checkpoint.dir=%ssaved"
            .formatted(OWN, OWN);
    requireExit(start("client", train + job), ExitCode.DATA);
    assertThat(log("client")).contains("--send-data");

    Process first = start("client", train + job + " --send-data");
    await("client", first, () -> log("a").contains("clocks start"));
    first.destroyForcibly().waitFor();
    startNode("b", "--join " + address);
    await("a", processes.get(0), () -> log("a").contains(" begins"));
    requireExit(start("client", "stop --cluster " + address), ExitCode.OK);
    requireExit(start("client", train + " --resume run"), ExitCode.OK);
    assertThat(log("client")).contains("continue    starling train --resume run --cluster");
    assertThat(log("b")).doesNotContain("cannot read a table");

    move("a/cache", "deleted-a");
    move("b/cache", "deleted-b");
    Process resumed = start("client", train + " --resume run");
    await("client", resumed, () -> log("a").split("clocks start", -1).length > 2);
    resumed.destroy();
    requireExit(resumed, ExitCode.INTERRUPTED);
    assertThat(
            RunDirectory.open(folder.resolve("client/run"))
                .readSummary()
                .resumed()
                .fromCheckpoint())
        .isEqualTo(2);
  }

  @Test
  void shouldSendPythonCodeWithItsNeighbourAlsoToALaterNode() throws Exception {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    String address = startNode("a", "--submitted-code accept");
    Path client = Files.createDirectories(folder.resolve("client"));
    Files.writeString(client.resolve("layers.py"), "from torch.nn import Linear");
    Files.writeString(
        client.resolve("net.py"),
        """
        import os, layers
        def make(features, classes):
            open("made", "w").close()
            return layers.Linear(features, classes)
        def picky(features, classes):
            assert not os.path.exists("data"), "not on this machine"
            return make(features, classes)
        """);
    String train = "train --cluster " + address;
    String job =
        " --data digits --learners 2 --update-rate 20 --seconds 3600 --no-baselines --set output.report=false --model python:%snet.py:"
            .formatted(OWN);

    Process failing = start("client", train + job + "picky --out failed");
    assertThat(failing.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(log("client")).contains("node a: ", "line 6, in picky", "not on this machine");

    Process first = start("client", train + job + "make --out run");
    await("client", first, () -> log("a").contains("clocks start"));
    first.destroyForcibly().waitFor();
    startNode("b", "--submitted-code accept --join " + address);
    await("a", processes.get(0), () -> log("a").contains(" begins"));
    assertThat(folder.resolve("b/made")).exists();
    requireExit(start("client", "stop --cluster " + address), ExitCode.OK);
  }

  private String startNode(String name, String options) throws Exception {
    Path data = Files.createDirectories(folder.resolve(name).resolve("data"));
    Files.writeString(
        data.resolve("t.csv"),
        IntStream.range(0, 600)
            .mapToObj(row ->
                StrictMath.sin(row)
                    + ","
                    + StrictMath.cos(3.0 * row)
                    + (StrictMath.sin(row) > 0 ? ",yes" : ",no"))
            .collect(Collectors.joining("\n", "a,b,label\n", "\n")));
    Process node =
        start(
            name,
            "node --bind 127.0.0.1 --port 0 --lanes 1 --data data --name %s --aeron-directory %s %s"
                .formatted(name, folder, options));
    Matcher ready = Pattern.compile("submit a run.*(127.0.0.1:\\d+)").matcher("");
    await(name, node, () -> ready.reset(log(name)).find());
    return ready.group(1);
  }

  private Process start(String machine, String arguments) throws IOException {
    List<String> command = StarlingJvm.command("-Xmx256m");
    command.addAll(List.of(arguments.split(" ", -1)));
    command.addAll(List.of("--cluster-name", "disks-" + ProcessHandle.current().pid()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(Files.createDirectories(folder.resolve(machine)).toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(machine + ".log").toFile());
    builder.environment().put("XDG_CACHE_HOME", OWN + "cache");
    builder.environment().put(PythonWorker.VARIABLE, Pytest.CURRENT);
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private void requireExit(Process client, ExitCode code) throws Exception {
    assertThat(client.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as(log("client")).isTrue();
    assertThat(client.exitValue()).as(log("client")).isEqualTo(code.number());
  }

  private void await(String machine, Process process, Callable<Boolean> condition)
      throws Exception {
    long deadlineNs =
        SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!condition.call()) {
      assertThat(process.waitFor(50, TimeUnit.MILLISECONDS)).as(log(machine)).isFalse();
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).as(log(machine)).isLessThan(deadlineNs);
    }
  }

  private String log(String machine) throws IOException {
    return Files.readString(folder.resolve(machine + ".log"));
  }

  private void move(String from, String to) throws IOException {
    Files.move(folder.resolve(from), folder.resolve(to));
  }
}
