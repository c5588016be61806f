package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs and experiments of behaviour version 1, which recorded no version. */
class OlderBehaviourTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"exchange, 1s", "dsgd, 50ms"})
  void shouldReplayARunWithTheFixedTimeoutOfItsVersion(String algorithm, String timeout)
      throws IOException {
    RunDirectory run = simulate(algorithm, "network.loss=0.1", "gossip.timeout=" + timeout);
    // Version 1 had this timeout built in, and no key for it.
    Files.writeString(run.config(), "\ngossip.timeout = 0s\n", StandardOpenOption.APPEND);
    Capture asCurrent = replay();
    assertThat(asCurrent.exit()).as(asCurrent.err()).isEqualTo(ExitCode.FAILED);
    assertThat(asCurrent.err()).doesNotContain("behaviour version");

    removeVersion(run);
    Capture asOlder = replay();
    assertThat(asOlder.exit()).as(asOlder.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldReplayLeNetInDl4jAsItsVersionDid() throws IOException {
    Path out = folder.resolve("run");
    String command =
        "simulate --data digits --model lenet:dl4j --learners 2 --updates 2 --no-bounds";
    List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
    arguments.addAll(List.of("--set", "measuring.evaluation=1h", "--out", out.toString()));
    Capture simulated = Capture.of(arguments.toArray(String[]::new));
    assertThat(simulated.exit()).as(simulated.err()).isEqualTo(ExitCode.OK);
    RunDirectory run = RunDirectory.open(out);
    Files.writeString(run.config(), "\nrun.model = lenet\n", StandardOpenOption.APPEND);
    assertThat(replay().err()).contains("the trace matches but the parameters differ");

    removeVersion(run);
    Capture asOlder = replay();
    assertThat(asOlder.exit()).as(asOlder.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldReplayAnchoredGossipWithoutTheDriftLimitAsItsVersionDid() throws IOException {
    // Short steps all point the same way, so the drift exceeds the default limit.
    RunDirectory run =
        simulate("anchored-gossip", "algorithm.max-drift=0", "steps.size=0.01", "data.split=iid");
    Files.writeString(
        run.config(), Files.readString(run.config()).replaceAll(" *max-drift.*\n", ""));
    assertThat(replay().err()).contains("the trace matches but the parameters differ");

    Files.writeString(
        run.versions(),
        Files.readString(run.versions()).replaceAll("behaviour-version .*", "behaviour-version 2"));
    Capture asOlder = replay();
    assertThat(asOlder.exit()).as(asOlder.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldReplayMachinesWithoutAWarmUpIfTheRunNamesNone() throws IOException {
    RunDirectory run =
        simulate(
            "anchored-gossip",
            "machines.count=2",
            "clock.kind=natural",
            "steps.schedule=constant",
            "algorithm.warmup=0");
    String stored = Files.readString(run.config());

    Files.writeString(run.config(), stored.replaceAll("warmup.*", "warmup = 100"));
    assertThat(replay().exit()).isEqualTo(ExitCode.FAILED);

    Files.writeString(run.config(), stored.replaceAll(" *warmup.*", ""));
    Capture replay = replay();
    assertThat(replay.exit()).as(replay.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldNameTheCorrectionWhenAReplayDiffers() throws IOException {
    RunDirectory run = simulate("age-aware");
    removeVersion(run);
    Files.writeString(
        run.versions(),
        Files.readString(run.versions())
            .replaceAll("trace-hash \\w+", "trace-hash 0000000000000001"));
    Capture replay = replay();
    assertThat(replay.exit()).as(replay.err()).isEqualTo(ExitCode.FAILED);
    assertThat(replay.err()).contains("behaviour version 1", "age-aware now measures");
  }

  @Test
  void shouldReplayMachinesOverUdpIfTheRunNamesNoTransport() throws IOException {
    RunDirectory run =
        simulate(
            "gossip", "machines.count=2", "machines.bandwidth=[5e4]", "machines.transport=udp");
    String stored = Files.readString(run.config());

    Files.writeString(run.config(), stored.replaceAll("transport = .*udp.*", "transport = tcp"));
    assertThat(replay().exit()).isEqualTo(ExitCode.FAILED);

    Files.writeString(run.config(), stored.replaceAll("transport = .*udp.*", ""));
    Capture replay = replay();
    assertThat(replay.exit()).as(replay.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldWarnEachTimeAnExperimentResumesFromOlderRuns() throws IOException {
    assertThat(experiment(1)).doesNotContain("behaviour version");
    assertThat(experiment(2)).doesNotContain("behaviour version");
    Files.delete(folder.resolve("out/behaviour-version.txt"));
    assertThat(experiment(3)).contains("rows.csv holds runs of another behaviour version");
    assertThat(experiment(3)).contains("rows.csv holds runs of another behaviour version");
  }

  @Test
  void shouldContinueAnExperimentOfVersion3WithItsDefaults() throws IOException {
    Path rows = folder.resolve("out/rows.csv");
    // Version 3 did not double the learning rate of a run as short as this one.
    experiment(2, "steps.size = 0.3, algorithm.name = anchored-gossip");
    String former = lastAccuracy(rows);
    Files.move(folder.resolve("out"), folder.resolve("former"));
    experiment(2, "algorithm.name = anchored-gossip");
    assertThat(lastAccuracy(rows)).isNotEqualTo(former);
    Files.write(rows, Files.readAllLines(rows).subList(0, 2));
    Files.writeString(folder.resolve("out/behaviour-version.txt"), "behaviour-version 3\n");

    assertThat(experiment(2, "algorithm.name = anchored-gossip"))
        .doesNotContain("behaviour version");

    assertThat(lastAccuracy(rows)).isEqualTo(former);
  }

  @Test
  void shouldContinueAnExperimentOfVersion4WithPushesBetweenMachines() throws IOException {
    Path rows = folder.resolve("out/rows.csv");
    String keys = "algorithm.name = anchored-gossip, machines { count = 2, latency = 5ms }";
    experiment(2, keys + ", gossip.between-machines = push");
    String former = lastAccuracy(rows);
    Files.move(folder.resolve("out"), folder.resolve("former"));
    experiment(2, keys);
    assertThat(lastAccuracy(rows)).isNotEqualTo(former);
    Files.write(rows, Files.readAllLines(rows).subList(0, 2));
    Files.writeString(folder.resolve("out/behaviour-version.txt"), "behaviour-version 4\n");

    assertThat(experiment(2, keys)).doesNotContain("behaviour version");

    assertThat(lastAccuracy(rows)).isEqualTo(former);
  }

  private static String lastAccuracy(Path rows) throws IOException {
    List<String> lines = Files.readAllLines(rows);
    int column = List.of(lines.get(0).split(",", -1)).indexOf("worst_accuracy");
    return lines.get(lines.size() - 1).split(",", -1)[column];
  }

  private String experiment(int seeds) throws IOException {
    return experiment(seeds, "");
  }

  /** Returns the standard error of an experiment with the given number of seeds. */
  private String experiment(int seeds, String keys) throws IOException {
    Path file = folder.resolve("tiny.conf");
    Files.writeString(
        file,
        """
        claim = c
        refuted-by = r
        engine = learners
        measure = worst-accuracy
        seed = 1
        sweep { run { learners = 2, model = softmax, updates = 20 }, data.source = digits, %s }
        arms = [{ label = a }]
        """
            .formatted(keys));
    String out = folder.resolve("out").toString();
    Capture run =
        Capture.of(
            "experiment", file.toString(), "--seeds", "" + seeds, "--jobs", "1", "--out", out);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run.err();
  }

  private RunDirectory simulate(String algorithm, String... keys) {
    Path out = folder.resolve("run");
    List<String> arguments = new ArrayList<>(List.of("simulate", "--data", "digits"));
    arguments.addAll(List.of("--model", "softmax", "--updates", "100", "--no-bounds"));
    arguments.addAll(List.of("--algorithm", algorithm, "--out", out.toString()));
    arguments.addAll(List.of("--set", "run.learners=4", "--set", "clock.kind=paced"));
    arguments.addAll(List.of("--set", "clock.update-rate=20"));
    arguments.addAll(List.of("--set", "network.latency=fixed:0.005"));
    arguments.addAll(List.of("--set", "output.report=false"));
    for (String key : keys) {
      arguments.addAll(List.of("--set", key));
    }
    Capture run = Capture.of(arguments.toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return RunDirectory.open(out);
  }

  private Capture replay() {
    return Capture.of("replay", folder.resolve("run").toString(), "--quiet");
  }

  private static void removeVersion(RunDirectory run) throws IOException {
    Files.writeString(
        run.versions(), Files.readString(run.versions()).replaceAll("behaviour-version .*\n", ""));
  }
}
