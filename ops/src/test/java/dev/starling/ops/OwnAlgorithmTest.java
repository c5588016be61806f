package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.Setting;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.ops.process.ExitCode;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.rundir.RunDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs users' algorithms as docs/extending.md describes them. */
@Tag("system")
@Tag("concurrent")
class OwnAlgorithmTest {
  @TempDir Path folder;

  @Test
  void shouldCompileTheExampleAndRunItsExperiment() throws Exception {
    ManualPage page = ManualPage.named("extending").section("Your own algorithm");
    Path source = Files.writeString(folder.resolve("RandomPush.java"), page.blocks("java").get(0));
    Path file = Files.writeString(folder.resolve("random-push.conf"), page.blocks("hocon").get(0));
    String classPath = System.getProperty("java.class.path");
    String classes = folder.resolve("my-classes").toString();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-cp",
                    classPath,
                    "-d",
                    classes,
                    source.toString()))
        .isZero();

    Path out = folder.resolve("out");
    Path log = folder.resolve("log.txt");
    List<String> command = StarlingJvm.command("-Djava.awt.headless=true");
    int paths = command.indexOf("-cp") + 1;
    command.set(paths, command.get(paths) + File.pathSeparator + classes);
    command.addAll(List.of("experiment", file.toString(), "--out", out.toString()));
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int exit = process.waitFor();
      assertThat(exit).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }

    List<List<String>> rows =
        Files.readAllLines(out.resolve("rows.csv")).stream()
            .map(line -> Arrays.asList(line.split(",", -1)))
            .toList();
    assertThat(worstAccuracy(rows, "0.5")).isGreaterThan(worstAccuracy(rows, "0") + 10);
  }

  @Test
  void shouldGiveTheModelsOfTheBuiltInAlgorithmThatAClassImitates() throws IOException {
    assertThat(model("own", "class:" + OwnLocalSgd.class.getName(), "algorithm.period=4"))
        .isEqualTo(model("built-in", "local-sgd", "algorithm.sync-period=4"))
        .isNotEqualTo(
            model("default", "class:" + OwnLocalSgd.class.getName(), "algorithm.period=auto"));
  }

  @Test
  void shouldSendAsRarelyAsTheTargetAllowsBetweenJvms() {
    Path out = folder.resolve("out");
    String words =
        "local --jvms 2 --learners 6 --data digits --model softmax --update-rate 100 --updates 500 --staleness-target 8"
            + " --no-baselines --quiet --set output.report=false --algorithm class:"
            + OwnGossip.class.getName()
            + " --out";

    Capture run =
        Capture.of(
            Stream.concat(Stream.of(words.split(" ")), Stream.of(out.toString()))
                .toArray(String[]::new));

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    // One message after each update would give H(5) = 2.3, and none between the JVMs 150. A busy
    // machine can only raise the staleness.
    assertThat(RunDirectory.open(out).readSummary().staleness().mean()).isBetween(5.0, 40.0);
  }

  private static double worstAccuracy(List<List<String>> rows, String weight) {
    int key = rows.get(0).indexOf("algorithm_mixing_weight");
    int accuracy = rows.get(0).indexOf("worst_accuracy");
    return rows.stream()
        .filter(row -> row.get(key).equals(weight))
        .mapToDouble(row -> Double.parseDouble(row.get(accuracy)))
        .average()
        .orElseThrow();
  }

  private byte[] model(String name, String algorithm, String setting) throws IOException {
    Path out = folder.resolve(name);
    Capture run =
        Capture.of(
            "simulate",
            "--algorithm",
            algorithm,
            "--set",
            setting,
            "--learners",
            "3",
            "--data",
            "digits",
            "--model",
            "softmax",
            "--updates",
            "22",
            "--set",
            "output.report=false",
            "--no-bounds",
            "--quiet",
            "--out",
            out.toString());
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return Files.readAllBytes(out.resolve("models/0.npy"));
  }

  /** Plain gossip as a user would write it. */
  public record OwnGossip(AlgorithmContext context) implements GossipAlgorithm {
    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      Kernels.axpy(1, message, model);
      Kernels.scale(0.5f, model);
    }
  }

  /** Local SGD as a user would write it. */
  public record OwnLocalSgd(AlgorithmContext context) implements SynchronousAlgorithm {
    public static final Setting PERIOD =
        Setting.ofInt("period", 1, "[1, inf)", "Updates between two averages.");

    @Override
    public int syncPeriod() {
      return context.getInt(PERIOD);
    }

    @Override
    public boolean averagesGlobally(long round) {
      return true;
    }
  }
}
