package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.process.ExitCode;
import dev.starling.random.RandomStream;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The target is a + b, with noise. */
class TrustedScoresTest {
  private static final long SEED = 1;
  private static final String HEADER = "a,b,c,y\n";

  @TempDir static Path folder;

  @BeforeAll
  static void train() throws IOException {
    System.out.println("seed " + SEED);
    write("first.csv", HEADER + rows("first", 1500));
    write("grown.csv", HEADER + rows("first", 1500) + rows("more", 500));
    write("other.csv", HEADER + rows("other", 600));
    write("few.csv", HEADER + rows("few", 40));
    simulate("first.csv", "first", "--updates", "300");
  }

  @Test
  void shouldChooseTheSameModelWithAMistypedValidationRow() throws IOException {
    write("typo.csv", HEADER + rows("other", 600) + "0.1,0.2,0.3,99999\n");
    JsonNode clean = validatedOn("other.csv", "clean");
    JsonNode mistyped = validatedOn("typo.csv", "mistyped");
    assertThat(mistyped.get("validation")).isEqualTo(clean.get("validation"));
    assertThat(notes(mistyped)).contains("an outlier in the target 'y' (99999)");
    assertThat(notes(clean)).doesNotContain("outlier");
    assertThat(Capture.of("evaluate", path("mistyped")).err()).doesNotContain("have changed");
  }

  private static JsonNode validatedOn(String file, String out) throws IOException {
    return simulate(
        "first.csv",
        out,
        "--validation",
        path(file),
        "--updates",
        "100",
        "--set",
        "run.keep-best=on");
  }

  @Test
  void shouldHoldOutNoRowThatAnyEarlierModelWasTrainedOn() throws IOException {
    JsonNode other = continued("other.csv", "first", "second");
    assertThat(other.at("/start/trainedTestShare").asDouble(-1)).isZero();
    assertThat(notes(other)).doesNotContain("start model was trained");
    JsonNode grown = continued("grown.csv", "second", "third");
    assertThat(grown.at("/start/trainedTestShare").asDouble(-1)).isZero();
    assertThat(notes(grown)).doesNotContain("start model was trained");
  }

  @Test
  void shouldKeepTheSetsOfTheEarlierRowsOfAGrownTable() throws IOException {
    continued("grown.csv", "first", "longer");

    assertThat(sets("longer")).startsWith(sets("first")).hasSize(2000);
    assertThat(Arrays.copyOfRange(sets("longer"), 1500, 2000)).containsOnly(0, 1, 2);
  }

  @Test
  void shouldNameTrainedRowsInATestFile() throws IOException {
    JsonNode run =
        simulate(
            "other.csv",
            "given",
            "--from",
            path("first"),
            "--test",
            path("first.csv"),
            "--updates",
            "5");

    assertThat(run.at("/start/trainedTestShare").asDouble()).isCloseTo(0.7, within(0.01));
    assertThat(notes(run)).contains("of the test rows");
  }

  private static byte[] sets(String run) {
    return StoredSplit.read(RunDirectory.at(folder.resolve(run))).orElseThrow().plan().setOfRow();
  }

  @Test
  void shouldNotWarnOfTheSameSplit() throws IOException {
    JsonNode again = continued("first.csv", "first", "again");
    assertThat(again.at("/start/trainedTestShare").asDouble(-1)).isZero();
    assertThat(again.at("/start/test/r2").asDouble())
        .isCloseTo(summary("first").at("/fit/test").asDouble(), within(1e-9));
  }

  @Test
  void shouldSayIfTheStartModelHasNoRecordOfItsRows() throws IOException {
    Path bare = Files.createDirectory(folder.resolve("bare"));
    for (String name : List.of("model.npy", "model.json")) {
      Files.copy(folder.resolve("first").resolve(name), bare.resolve(name));
    }
    assertThat(notes(continued("grown.csv", "bare", "unknown"))).contains("has no record");
  }

  @Test
  void shouldSaveTheStartModelRatherThanAClearlyWorseOneUnlessToldNotTo() throws IOException {
    JsonNode restored = overfitted("restored", "--set", "output.report=true");
    assertThat(restored.at("/start/saved").asBoolean()).isTrue();
    assertThat(folder.resolve("restored/report.html"))
        .content()
        .contains("The saved model is the start model")
        .doesNotContain("from the end of the run");
    for (String name : List.of("model.npy", "model.onnx", "trained-rows.bin")) {
      assertThat(folder.resolve("restored").resolve(name))
          .hasSameBinaryContentAs(folder.resolve("first").resolve(name));
    }
    JsonNode last = overfitted("last", "--set", "run.keep-best=off");
    assertThat(last.at("/start/saved").asBoolean(true)).isFalse();
    assertThat(last.at("/fit/test").asDouble()).isLessThan(last.at("/start/test/r2").asDouble());
    assertThat(notes(last)).contains("clearly worse than the start model");
  }

  private static JsonNode overfitted(String out, String... options) throws IOException {
    Stream<String> fixed =
        Stream.of("--from", path("first"), "--test", path("other.csv"), "--updates", "500");
    return simulate(
        "few.csv", out, Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
  }

  @Test
  void shouldScoreCountedRowsLikeTheSingleEvents() throws IOException {
    RandomStream random = RandomStream.named(SEED, "counts", 0);
    StringBuilder counted = new StringBuilder("x,count,click\n");
    StringBuilder single = new StringBuilder("x,click\n");
    for (int row = 0; row < 200; row++) {
      double x = random.nextGaussian();
      int clicks = 1 + (int) (9 / (1 + StrictMath.exp(-2 * x)));
      counted.append(x + "," + clicks + ",1\n" + x + "," + (10 - clicks) + ",0\n");
      single.append((x + ",1\n").repeat(clicks)).append((x + ",0\n").repeat(10 - clicks));
    }
    write("counted.csv", counted.toString());
    write("single.csv", single.toString());
    JsonNode summary =
        simulate(
            "counted.csv",
            "counted",
            "--test",
            path("counted.csv"),
            "--sample-weights",
            "count",
            "--updates",
            "100");
    JsonNode events =
        new ObjectMapper()
            .readTree(
                Capture.of(
                        "evaluate",
                        path("counted"),
                        "--data",
                        path("single.csv"),
                        "--format",
                        "json")
                    .out());
    assertThat(summary.at("/metrics/rocAuc").asDouble()).isEqualTo(0.5);
    assertThat(summary.at("/weightedMetrics/set").asString()).isEqualTo("test");
    for (String key :
        List.of("/accuracy", "/metrics/rocAuc", "/metrics/prAuc", "/metrics/logLoss")) {
      assertThat(summary.at("/weightedMetrics" + key.replace("/metrics", "")).asDouble())
          .as(key)
          .isCloseTo(events.at(key).asDouble(-1), within(1e-3));
    }
  }

  @Test
  void shouldScoreOnValidationRowsIfTheTestFileHasNoUsableWeights() throws IOException {
    write("weighted.csv", "w," + HEADER + rows("first", 300).replaceAll("(?m)^", "2,"));
    write("blank.csv", "w," + HEADER + rows("other", 50).replaceAll("(?m)^", ","));
    JsonNode summary =
        simulate(
            "weighted.csv",
            "blank",
            "--test",
            path("blank.csv"),
            "--sample-weights",
            "w",
            "--updates",
            "20");
    assertThat(summary.at("/weightedMetrics/set").asString()).isEqualTo("validation");
    JsonNode evaluated =
        new ObjectMapper()
            .readTree(
                Capture.of("evaluate", path("blank"), "--part", "validation", "--format", "json")
                    .out());
    assertThat(evaluated.at("/weightedMetrics/r2").asDouble())
        .isCloseTo(evaluated.get("r2").asDouble(), within(1e-6));
  }

  private static JsonNode continued(String data, String from, String out) throws IOException {
    return simulate(data, out, "--from", path(from), "--updates", "5");
  }

  private static String rows(String name, int count) {
    RandomStream random = RandomStream.named(SEED, name, 0);
    StringBuilder text = new StringBuilder();
    for (int row = 0; row < count; row++) {
      double a = random.nextGaussian();
      double b = random.nextGaussian();
      double y = a + b + random.nextGaussian();
      text.append(a + "," + b + "," + random.nextGaussian() + "," + y + "\n");
    }
    return text.toString();
  }

  private static JsonNode simulate(String data, String out, String... options) throws IOException {
    Stream<String> fixed =
        Stream.of(
            "simulate",
            "--data",
            path(data),
            "--out",
            path(out),
            "--learners",
            "2",
            "--no-baselines",
            "--set",
            "output.report=false");
    Capture run = Capture.of(Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return summary(out);
  }

  private static JsonNode summary(String run) throws IOException {
    return new ObjectMapper().readTree(folder.resolve(run).resolve("summary.json").toFile());
  }

  private static String notes(JsonNode summary) {
    return summary.path("notes").toString();
  }

  private static void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }
}
