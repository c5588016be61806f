package dev.starling.ops.platform;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.Capture;
import dev.starling.ops.JvmFlags;
import dev.starling.ops.process.ExitCode;
import dev.starling.platform.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the commands in one JVM that has {@link WindowsRules} and the line ends of Windows. */
class ActingAsWindowsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String RUN = " --learners 2 --model softmax --updates 20 --format json";

  @TempDir static Path folder;

  /** The commands, in the order in which they run. */
  enum Step {
    SIMULATE("simulate --data table.csv?target=kind --out sim" + RUN),
    TRAIN(
        "train --data csv:table.csv --target kind --no-bounds --out real"
            + " --update-rate 20 --set checkpoint.dir=saved --set checkpoint.interval=100ms"
            + RUN),
    EXPERIMENT("experiment tiny.conf --out sweep"),
    PREDICT("predict real table.csv"),
    PREDICT_TO_FILE("predict sim table.csv?target=kind --out predictions.csv"),
    EVALUATE("evaluate sim --format json"),
    REPLAY("replay sim"),
    COMPARE("compare sim real --format json"),
    SCHEMA("schema table.csv --target kind"),
    DOCTOR("doctor --format json"),
    COMPLETION("completion"),
    GLOB("simulate --data sites/*.csv");

    private final String line;

    Step(String line) {
      this.line = line;
    }

    Capture result() throws IOException {
      return JSON.readValue(folder.resolve(name()).toFile(), Capture.class);
    }
  }

  /** Runs in the other JVM, and stores each result in a file. */
  public static void main(String[] args) throws IOException {
    for (Step step : Step.values()) {
      JSON.writeValue(new File(step.name()), Capture.of(step.line.split(" ", -1)));
    }
    System.exit(0);
  }

  @BeforeAll
  static void runAll() throws Exception {
    StringBuilder table = new StringBuilder("height,kind,width\r\n");
    for (int row = 0; row < 200; row++) {
      table.append(row + (row < 100 ? ",fir," : ",oak,") + row % 17 + "\r\n");
    }
    Files.writeString(folder.resolve("table.csv"), table);
    Files.writeString(
        folder.resolve("tiny.conf"),
        """
        claim = c
        refuted-by = r
        engine = learners
        measure = worst-accuracy
        seeds = 2
        sweep {
          run { learners = 2, model = softmax, updates = 20 }
          data.source = "table.csv?target=kind"
        }
        """
            .replace("\n", "\r\n"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JvmFlags.inherited());
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-Djava.awt.headless=true",
            "-Djava.io.tmpdir=" + Files.createDirectory(folder.resolve("temp")),
            "-Djava.nio.file.spi.DefaultFileSystemProvider=" + WindowsRules.class.getName(),
            "-Dline.separator=\r\n",
            "-Dfile.encoding=windows-1252",
            "-D" + Platform.PROPERTY + "=Windows 11",
            "-cp",
            System.getProperty("java.class.path"),
            ActingAsWindowsTest.class.getName()));
    Path log = folder.resolve("log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "GLOB")
  void shouldSucceed(Step step) throws IOException {
    assertThat(step.result().exit()).as("%s", step.result()).isEqualTo(ExitCode.OK);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"GLOB", "EXPERIMENT", "REPLAY", "PREDICT_TO_FILE"})
  void shouldPrintLineFeedsForPrograms(Step step) throws IOException {
    assertThat(step.result().out()).endsWith("\n").doesNotContain("\r");
  }

  @Test
  void shouldWriteLineFeedsToFiles() throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      List<Path> written =
          all.filter(file -> file.toString().matches(".*\\.(csv|json|conf|txt)"))
              .filter(file -> !file.endsWith("table.csv") && !file.endsWith("tiny.conf"))
              .toList();
      assertThat(written)
          .contains(folder.resolve("predictions.csv"), folder.resolve("sweep/rows.csv"))
          .allSatisfy(
              file -> assertThat(Files.readString(file)).as("%s", file).doesNotContain("\r"));
    }
  }

  @Test
  void shouldWriteARunThatLinuxReplays() {
    Capture replay = Capture.of("replay", folder.resolve("sim").toString());
    assertThat(replay.exit()).as("%s", replay).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldSaveCheckpointsWithoutFailures() throws IOException {
    try (Stream<Path> all = Files.walk(folder.resolve("real/saved"))) {
      assertThat(all.filter(file -> file.toString().endsWith("-0.checkpoint"))).isNotEmpty();
    }
    JsonNode summary = JSON.readTree(Step.TRAIN.result().out());
    assertThat(summary.at("/checkpoints/failed").asInt(-1)).as("%s", summary).isZero();
  }

  @Test
  void shouldSayThatPathsCannotBePatterns() throws IOException {
    assertThat(Step.GLOB.result().err()).contains("sites/*.csv", "name the folder");
    assertThat(Step.GLOB.result().code()).isNotZero();
  }
}
