package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.process.ExitCode;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The class is the shop's parity, or a third one if x is missing. Half of the x equal their median.
 */
class TabularEndToEndTest {
  @TempDir static Path folder;
  private static String printed;

  @BeforeAll
  static void train() throws IOException {
    write("t.csv", 1);
    write("later.csv", 2);
    printed =
        succeeded(run("simulate", "t.csv", "first", "--model", "tabular:16", "--updates", "150"));
  }

  @Test
  void shouldPrintTheSourceAsGivenAndCountAnEmbeddedColumnOnce() throws IOException {
    assertThat(printed)
        .contains("t.csv: 2 learners", " with 2 features ", "t.csv, tabular:16")
        .doesNotContain("embed=");
    assertThat(Files.readString(folder.resolve("first/summary.json")))
        .contains("t.csv?embed=yes")
        .doesNotContain("dataName");
  }

  @Test
  void shouldTellAMissingValueFromTheMedianInPredictAndEvaluate() throws IOException {
    Files.writeString(folder.resolve("new.csv"), "shop,x\ns1,0\ns2,0\ns1,\nunseen,NA\n");
    assertThat(
            succeeded(Capture.of("predict", path("first"), path("new.csv")))
                .lines()
                .skip(1)
                .map(line -> line.split(",", -1)[2]))
        .containsExactly("odd", "even", "absent", "absent");
    assertThat(evaluated("first").get("accuracy").asDouble()).isGreaterThan(0.98);
  }

  @Test
  void shouldKeepItsSchemaAndKnotsWhenContinuedOnOtherRows() throws IOException {
    succeeded(run("simulate", "later.csv", "second", "--from", path("first"), "--updates", "2"));
    assertThat(withoutProfile("second").get("features"))
        .isNotEmpty()
        .isEqualTo(withoutProfile("first").get("features"));
    assertThat(withoutProfile("second").findValue("knots"))
        .containsAll(withoutProfile("first").findValue("knots"));
    assertThat(evaluated("second").get("accuracy").asDouble()).isGreaterThan(0.98);
  }

  /** Reads a run's {@code model.json} without the profile, which describes that run's own rows. */
  private JsonNode withoutProfile(String run) throws IOException {
    JsonNode model = new ObjectMapper().readTree(folder.resolve(run + "/model.json").toFile());
    model.findParents("profile").forEach(parent -> ((ObjectNode) parent).remove("profile"));
    return model;
  }

  @Test
  void shouldLearnNumbersBeyondTheRangeOfItsStartModel() throws IOException {
    writeLine("near.csv", 0, 100);
    writeLine("far.csv", -200, 400);
    succeeded(run("simulate", "near.csv", "near", "--model", "tabular:16", "--updates", "100"));

    succeeded(run("simulate", "far.csv", "far", "--from", path("near"), "--updates", "300"));

    assertThat(evaluated("far").get("r2").asDouble()).isGreaterThan(0.99);
  }

  @Test
  void shouldContinueOnAShardedTable() throws IOException {
    succeeded(
        run(
            "train",
            "later.csv",
            "shards",
            "--from",
            path("first"),
            "--updates",
            "2",
            "--set",
            "data.sharded=on"));
    assertThat(evaluated("shards").get("accuracy").asDouble()).isGreaterThan(0.98);
  }

  private static void writeLine(String name, double from, double to) throws IOException {
    RandomStream random = RandomStream.named(1, name, 0);
    StringBuilder text = new StringBuilder("x,y\n");
    for (int row = 0; row < 2000; row++) {
      double x = from + (to - from) * random.nextDouble();
      text.append(x + "," + (3 * x + random.nextGaussian()) + "\n");
    }
    Files.writeString(folder.resolve(name), text);
  }

  @Test
  void shouldTrainOnAShardedTable() throws IOException {
    succeeded(
        run(
            "train",
            "t.csv",
            "sharded",
            "--model",
            "tabular:16",
            "--updates",
            "150",
            "--set",
            "data.sharded=on"));
    JsonNode summary = new ObjectMapper().readTree(folder.resolve("sharded/summary.json").toFile());
    JsonNode score = evaluated("sharded");
    assertThat(score.get("accuracy").asDouble()).isGreaterThan(0.98);
    assertThat(summary.at("/metrics/logLoss").asDouble())
        .isCloseTo(score.get("loss").asDouble(), within(1e-5));
  }

  @Test
  void shouldChangeOnlyItsRateForLr() {
    String plain = succeeded(run("simulate", "t.csv", "dry", "--model", "tabular", "--dry-run"));
    String stated =
        succeeded(
            run("simulate", "t.csv", "dry", "--model", "tabular", "--dry-run", "--lr", "0.002"));
    assertThat(stated.lines())
        .containsExactlyElementsOf(
            plain.lines().filter(line -> !line.startsWith("steps.size")).toList());
  }

  @ParameterizedTest
  @CsvSource({"privacy.epsilon=2, DP-SGD", "run.stages=2, run.stages"})
  void shouldRefuseByName(String setting, String named) {
    Capture refused = run("train", "t.csv", "refused", "--model", "tabular", "--set", setting);
    assertThat(refused.exit()).isNotEqualTo(ExitCode.OK);
    assertThat(refused.err()).contains("the model tabular cannot be used with " + named);
  }

  private static void write(String name, long seed) throws IOException {
    RandomStream random = RandomStream.named(seed, "rows", 0);
    StringBuilder text = new StringBuilder("shop,x,y\n");
    for (int row = 0; row < 3000; row++) {
      int shop = random.nextInt(120);
      double x = random.nextInt(2) * random.nextGaussian();
      text.append(
          "s"
              + shop
              + (row % 5 == 0 ? ",,absent\n" : "," + x + (shop % 2 == 0 ? ",even\n" : ",odd\n")));
    }
    Files.writeString(folder.resolve(name), text);
  }

  private static Capture run(String command, String data, String out, String... options) {
    Stream<String> fixed =
        Stream.of(
            command,
            "--data",
            path(data),
            "--out",
            path(out),
            "--learners",
            "2",
            "--no-baselines",
            "--set",
            "output.report=false");
    return Capture.of(Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
  }

  private static JsonNode evaluated(String run) throws IOException {
    return new ObjectMapper()
        .readTree(succeeded(Capture.of("evaluate", path(run), "--format", "json")));
  }

  private static String succeeded(Capture command) {
    assertThat(command.exit()).as(command.err()).isEqualTo(ExitCode.OK);
    return command.out();
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }
}
