package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.starling.rundir.RunDirectory;
import dev.starling.summary.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** How the commands show the values that Starling derives. */
class DerivedValuesEndToEndTest {
  private static final String SMALL = "--data digits --model softmax --learners 4 --no-bounds";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"train", "simulate", "local", "train --cluster 127.0.0.1"})
  void shouldPrintTheReasonsAndTrainNothingInADryRun(String command) {
    Capture run = succeed(command + " --dry-run " + SMALL, "run");

    assertThat(run.out())
        .containsPattern("steps.size = 0.6 +# twice the rate of sgd")
        .doesNotContain("run.learners");
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"train, 3", "local --jvms 2, 6", "simulate, 16"})
  void shouldGiveLargeIidDataALearnerPerLaneInRealTimeOnly(String command, int learners) {
    Capture run =
        succeed(
            command + " --dry-run --lanes 3 --data synthetic:sine?samples=21000 --split iid",
            "run");

    assertThat(run.out()).contains("run.learners = " + learners + " ");
  }

  @ParameterizedTest
  @CsvSource({"train, frequency", "local --jvms 1, rate", "simulate, rate"})
  void shouldWeightByFrequencyOnlyOnAStandaloneNode(String command, String weighting) {
    Capture run = succeed(command + " --dry-run --lanes 2 --step-schedule plateau " + SMALL, "run");

    assertThat(run.out()).contains("steps.weighting = " + weighting + " ");
  }

  @Test
  void shouldSkipNoneOfTheStatedEpochsWithTheConfigurationOfAnEarlierRun() throws IOException {
    Path earlier = Files.writeString(folder.resolve("earlier.conf"), "steps.weighting = frequency");

    Capture run = succeed("train --dry-run --epochs 2 --config " + earlier + " " + SMALL, "run");

    assertThat(run.out()).contains("steps.weighting = rate ");
  }

  @Test
  void shouldPrintADryRunAsJson() throws IOException {
    JsonNode derived =
        new JsonMapper()
            .readTree(succeed("simulate --dry-run --format json " + SMALL, "run").out())
            .at("/derived");

    JsonNode split = derived.get(derived.findValuesAsString("key").indexOf("data.split"));
    assertThat(split.get("value").asString()).isEqualTo("dirichlet:0.1");
    assertThat(split.get("reason").asString()).contains("label skew");
  }

  @Test
  void shouldReportUnreadableDataInADryRun() {
    Capture run = Capture.of("train", "--dry-run", "--data", "csv:" + folder.resolve("absent.csv"));

    assertThat(run.code()).isNotZero();
    assertThat(run.err()).contains("absent.csv");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void shouldAnnounceAndRecordASelectedAlgorithmAndAControllerThatIsOff() {
    Capture run = succeed("simulate --updates 5 --mixing age --clock paced " + SMALL, "run");

    assertThat(run.out().lines().limit(2))
        .satisfiesExactly(
            line ->
                assertThat(line).startsWith("algorithm.name = gossip: selected by gossip.mixing"),
            line -> assertThat(line).startsWith("gossip.control = off: "));
    assertThat(RunDirectory.open(folder.resolve("run")).readSummary().notices())
        .extracting(Notice::key, Notice::value)
        .containsExactly(tuple("algorithm.name", "gossip"), tuple("gossip.control", "off"));
  }

  @Test
  void shouldStoreConfigurationsThatDifferInTheStalenessTargetAlone() throws IOException {
    for (String target : List.of("0.5", "1", "4")) {
      // The default bound of a short run is at least twice the target.
      succeed(
          "simulate --updates 5 --max-staleness 0 --staleness-target " + target + " " + SMALL,
          target);

      assertThat(stored(target).replace("staleness-target = " + target + "\n", ""))
          .contains("# auto: ")
          .isEqualTo(stored("0.5").replace("staleness-target = 0.5\n", ""));
    }
  }

  private String stored(String run) throws IOException {
    return Files.readString(folder.resolve(run).resolve("config.conf"))
        .replaceAll("directory = .*", "");
  }

  private Capture succeed(String command, String out) {
    Capture run =
        Capture.of(
            Stream.concat(
                    Stream.of(command.split(" ", -1)),
                    Stream.of(
                        "--set", "output.report=false", "--out", folder.resolve(out).toString()))
                .toArray(String[]::new));
    assertThat(run.code()).as(run.err()).isZero();
    return run;
  }
}
