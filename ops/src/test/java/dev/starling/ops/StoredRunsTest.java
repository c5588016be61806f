package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Opens what each earlier release stored. The script {@code ops/src/test/bash/store-runs} let the
 * releases write these files, and the expected values are their own output.
 */
class StoredRunsTest {
  static final List<String> RELEASES = List.of("0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "0.7");

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path folder;

  static Stream<Arguments> runs() {
    return Stream.concat(
        RELEASES.stream().map(release -> Arguments.of(release, "mlp")),
        RELEASES.stream()
            .dropWhile(release -> !release.equals("0.6"))
            .map(release -> Arguments.of(release, "tabular")));
  }

  /** Release 0.1 had no command {@code predict}. */
  static Stream<Arguments> runsWithPredictions() {
    return runs().skip(1);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldScoreAFinishedRunOnTheTestSetOfItsRelease(String release, String model)
      throws IOException {
    unpack(release);

    JsonNode score =
        JSON.readTree(succeed("evaluate", path("finished-" + model), "--format", "json"));

    JsonNode stored = JSON.readTree(folder.resolve("finished-" + model + ".json").toFile());
    for (String key : List.of("samples", "accuracy", "loss")) {
      assertThat(score.get(key).asDouble())
          .as(key)
          .isCloseTo(stored.get(key).asDouble(), within(1e-5));
    }
  }

  @ParameterizedTest
  @MethodSource("runsWithPredictions")
  void shouldPredictAsTheReleaseDid(String release, String model) throws IOException {
    unpack(release);

    List<String> lines =
        succeed("predict", path("finished-" + model), path("new.csv")).lines().toList();

    List<String> stored = Files.readAllLines(folder.resolve("finished-" + model + ".csv"));
    assertThat(lines).hasSameSizeAs(stored).first().isEqualTo(stored.get(0));
    for (int row = 1; row < stored.size(); row++) {
      String[] cells = lines.get(row).split(",", -1);
      String[] storedCells = stored.get(row).split(",", -1);
      for (int column = 0; column < storedCells.length; column++) {
        if (!cells[column].equals(storedCells[column])) {
          assertThat(Double.parseDouble(cells[column]))
              .isCloseTo(Double.parseDouble(storedCells[column]), within(1e-4));
        }
      }
    }
  }

  /** The killed run has the data and the seed of the finished one, and so the same test set. */
  @Tag("system")
  @Tag("concurrent")
  @ParameterizedTest
  @MethodSource("runs")
  void shouldFinishAKilledRunFromItsCheckpoints(String release, String model) throws IOException {
    unpack(release);

    JsonNode summary =
        JSON.readTree(succeed("train", "--resume", path("killed-" + model), "--format", "json"));

    assertThat(summary.at("/resumed/fromCheckpoint").asInt()).isEqualTo(2);
    assertThat(summary.at("/run/updatesPerLearner").asInt()).isEqualTo(300);
    JsonNode score =
        JSON.readTree(succeed("evaluate", path("killed-" + model), "--format", "json"));
    JsonNode finished = JSON.readTree(folder.resolve("finished-" + model + ".json").toFile());
    assertThat(score.get("samples")).isEqualTo(finished.get("samples"));
    assertThat(score.get("accuracy").asDouble())
        .isGreaterThan(finished.get("accuracy").asDouble() - 0.05);
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void shouldReplayARunOrSayThatItComesFromAnotherRelease(String release) throws IOException {
    unpack(release);

    for (String run : List.of("finished-mlp", "recorded")) {
      Capture replay = Capture.of("replay", path(run));

      if (replay.exit() != ExitCode.OK) {
        assertThat(replay.exit()).as(replay.err()).isEqualTo(ExitCode.FAILED);
        assertThat(replay.out() + replay.err()).as(run).contains("release");
      }
    }
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void shouldKeepTheRowsOfAHalfDoneExperiment(String release) throws IOException {
    unpack(release);
    List<String> stored = column("rows.csv", "staleness");

    Capture.of("experiment", path("sweep.conf"), "--out", path("half-done"));

    assertThat(stored).hasSize(4);
    assertThat(column("rows.csv", "staleness")).hasSize(8).containsAll(stored);
    assertThat(column("summary.csv", "runs"))
        .as("seeds of each mean")
        .containsExactly("2", "2", "2", "2");
  }

  private List<String> column(String file, String name) throws IOException {
    List<String> lines = Files.readAllLines(folder.resolve("half-done").resolve(file));
    // The name of the data source has no comma.
    int column = List.of(lines.get(0).split(",", -1)).indexOf(name);
    return lines.stream().skip(1).map(line -> line.split(",", -1)[column]).toList();
  }

  private static String succeed(String... arguments) {
    Capture command = Capture.of(arguments);
    assertThat(command.exit()).as(command.err()).isEqualTo(ExitCode.OK);
    return command.out();
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  private void unpack(String release) throws IOException {
    unpack(release, folder);
  }

  static void unpack(String release, Path folder) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(
            StoredRunsTest.class.getResourceAsStream("releases/" + release + ".zip"))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = folder.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else if (entry.getName().endsWith(".conf")) {
          String text = new String(zip.readAllBytes(), StandardCharsets.UTF_8);
          Files.writeString(file, text.replace("@DIRECTORY@", folder.toString()));
        } else {
          Files.copy(zip, file);
        }
      }
    }
  }
}
