package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.metrics.MetricsColumn;
import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Evaluation preprocesses the run's data and other data as the model's description specifies. */
class EvaluateEndToEndTest {
  private static final int ROWS = 120;

  @TempDir private static Path folder;
  private static Path run;
  private static Path plants;

  @BeforeAll
  static void train() throws IOException {
    StringBuilder text = new StringBuilder("height,colour,kind\n");
    for (int i = 0; i < ROWS; i++) {
      text.append(
          List.of("1.%d,red,oak\n", "2.%d,blue,elm\n", "3.%d,red,fir\n").get(i % 3).formatted(i));
    }
    plants = Files.writeString(folder.resolve("plants.csv"), text);
    run = folder.resolve("run");
    Capture trained =
        Capture.of(
            "simulate",
            "--data",
            plants.toString(),
            "--learners",
            "2",
            "--model",
            "softmax",
            "--updates",
            "100",
            "--no-bounds",
            "--set",
            "output.report=false",
            "--quiet",
            "--out",
            run.toString());
    assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldEvaluateOnTheHeldOutDataOfTheRun() {
    String held = evaluated();
    assertThat(held).contains("(softmax): accuracy ", "on 24 samples of " + plants + " test");
    assertThat(evaluated("--data", plants.toString())).isEqualTo(held);
    assertThat(evaluated("--part", "validation")).contains("on 12 samples of");
  }

  @Test
  void shouldAddTheImportanceOfEachColumnOnlyOnRequest() throws IOException {
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode json = (ObjectNode) mapper.readTree(evaluated("--importance", "--format", "json"));

    assertThat(json.remove("importance").findValuesAsString("name"))
        .containsExactlyInAnyOrder("height", "colour");
    assertThat(json).isEqualTo(mapper.readTree(evaluated("--format", "json")));
    assertThat(evaluated("--importance")).startsWith(evaluated()).contains("5 repeats on 24 rows");
  }

  @Test
  void shouldLeadTheReportWithTheModel() throws IOException {
    RunDirectory out = withReport("reported", "--updates", "100");

    assertContainsInOrder(
        Files.readString(out.report()),
        "<h1>Predicting kind: classification into 3 classes</h1>",
        "constant prediction",
        "The training loss is",
        "ROC curve",
        "Calibration",
        "Confusion matrix",
        "The increase in the loss",
        "<h2>Gossip</h2>");
    assertThat(
            out.readMetrics().stream()
                .map(row -> row.number(MetricsColumn.TRAINING_LOSS))
                .filter(Objects::nonNull))
        .isNotEmpty()
        .allSatisfy(loss -> assertThat(loss).isStrictlyBetween(0.0, 2 * StrictMath.log(3)));
    assertThat(Files.readString(withReport("brief", "--updates", "2").report()))
        .contains("brief --importance</pre>");
  }

  @Test
  void shouldRecordNoTrainingLossAndNoRowsUnderDpSgd() throws IOException {
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"), Capture.of("schema", plants.toString()).out());
    RunDirectory out =
        withReport(
            "private", "--updates", "20", "--dp-epsilon", "8", "--schema", schema.toString());

    assertThat(out.readMetrics())
        .isNotEmpty()
        .allMatch(row -> row.number(MetricsColumn.TRAINING_LOSS) == null);
    assertThat(Files.readString(out.report()))
        .contains("<h2>Scores</h2>")
        .doesNotContain("ROC curve", "Confusion matrix", "Permutation importance");
  }

  /** AssertJ's {@code containsSubsequence} takes quadratic time, which is too slow for a report. */
  private static void assertContainsInOrder(String text, String... parts) {
    String rest = text;
    for (String part : parts) {
      assertThat(rest).contains(part);
      rest = rest.substring(rest.indexOf(part) + part.length());
    }
  }

  private static RunDirectory withReport(String name, String... options) {
    Path out = folder.resolve(name);
    List<String> words =
        new ArrayList<>(
            List.of("simulate --learners 2 --model softmax --no-baselines --seed 1".split(" ")));
    words.addAll(List.of("--data", plants.toString(), "--out", out.toString()));
    words.addAll(List.of(options));
    Capture trained = Capture.of(words.toArray(String[]::new));
    assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);
    return RunDirectory.open(out);
  }

  @Test
  void shouldSayThatTheDataHaveChangedSinceTheRun() throws IOException {
    assertThat(Capture.of("evaluate", run.toString()).err()).isEmpty();
    String before = Files.readString(plants);
    try {
      Files.writeString(plants, before + "1.5,red,oak\n");
      assertThat(Capture.of("evaluate", run.toString()).err())
          .startsWith("starling: the data have changed since the run")
          .contains(": 121 samples of 3 features", " now, and 120 samples of 3 features");
    } finally {
      Files.writeString(plants, before);
    }
  }

  @Test
  void shouldEvaluateOnAllRowsOfAnotherFileWithFewerClassesAndColumnsInAnyOrder()
      throws IOException {
    Path other =
        Files.writeString(
            folder.resolve("other.csv"), "note,kind,colour,height\na,oak,red,1.2\nb,oak,red,1.4\n");
    assertThat(evaluated("--data", other.toString())).contains("on 2 samples of " + other);
  }

  @Test
  void shouldNameAClassThatItDoesNotKnow() throws IOException {
    Path other =
        Files.writeString(
            folder.resolve("unknown.csv"), "height,colour,kind\n1,red,oak\n2,red,ash\n");
    Capture refused = Capture.of("evaluate", run.toString(), "--data", other.toString());
    assertThat(refused.exit()).isEqualTo(ExitCode.DATA);
    assertThat(refused.err().strip())
        .endsWith("row 3 has the label 'ash'; the classes are elm, fir, oak");
  }

  @Test
  void shouldGiveTheSameScoreWithoutADescriptionOfTheModel() throws IOException {
    Path old = Files.createDirectory(folder.resolve("old"));
    Files.copy(run.resolve("model.npy"), old.resolve("model.npy"));
    Files.copy(run.resolve("config.conf"), old.resolve("config.conf"));
    assertThat(evaluated().replace(run.toString(), ""))
        .isEqualTo(
            Capture.of("evaluate", old.resolve("model.npy").toString())
                .out()
                .replace(old.resolve("model.npy").toString(), ""));
  }

  @Test
  void shouldReadAnotherFileByTheReadingVersionOfTheRun() throws IOException {
    Path stored = simulated("stored", plants, "--model", "softmax").resolve("config.conf");
    Files.writeString(stored, Files.readString(stored).replace("reading = 9", "reading = 2"));
    Path old = simulated("reading-2", plants, "--config", stored.toString());
    Path copy = Files.copy(plants, folder.resolve("copy.csv"));
    String[] arguments = {"evaluate", old.toString(), "--part", "test", "--format", "json"};
    String ownScore = output(arguments);

    assertThat(output(arguments, "--data", copy.toString())).isEqualTo(ownScore);
    assertThat(output(arguments, "--data", copy + "?reading=3")).isNotEqualTo(ownScore);
  }

  @Test
  void shouldSayHowToScoreTheHeldOutRowsOfATableThatHasMoved() throws IOException {
    Path table = Files.copy(plants, folder.resolve("before.csv"));
    Path grouped =
        simulated("grouped", table, "--model", "softmax", "--holdout-by", "group:height");
    String[] arguments = {"evaluate", grouped.toString(), "--part", "test", "--format", "json"};
    String ownScore = output(arguments);
    String moved = Files.move(table, folder.resolve("after.csv")).toString();

    assertThat(Capture.of("evaluate", grouped.toString(), "--data", moved, "--part", "test").err())
        .contains("may include training rows", "replace its path in data.source");

    Path config = grouped.resolve("config.conf");
    assertThat(Capture.of(arguments).err())
        .contains("no longer at " + table, "data.source in " + config);
    Files.writeString(config, Files.readString(config).replace(table.toString(), moved));
    assertThat(output(arguments)).isEqualTo(ownScore);
    assertThat(Capture.of(arguments).err()).isEmpty();
  }

  @Test
  void shouldWarnOfANewSplitForAModelOutsideItsRunDirectory(@TempDir Path elsewhere)
      throws IOException {
    Files.copy(run.resolve("model.json"), elsewhere.resolve("model.json"));
    String model = Files.copy(run.resolve("model.npy"), elsewhere.resolve("model.npy")).toString();

    assertThat(Capture.of("evaluate", model, "--data", plants.toString(), "--part", "test").err())
        .contains("may include training rows");
    assertThat(Capture.of("evaluate", model, "--data", plants.toString()).err()).isEmpty();

    Files.delete(elsewhere.resolve("model.json"));
    assertThat(
            Capture.of("evaluate", model, "--data", plants.toString(), "--model", "softmax").err())
        .contains("may include training rows");
  }

  @Test
  void shouldPredictAndEvaluateWithNumberedFeatures() throws IOException {
    Path words =
        Files.writeString(
            folder.resolve("words.svm"), "1 2:0.5 120000:40\n0 2:0.5 7:40\n".repeat(30));
    Path wide = simulated("wide", words, "--model", "logistic");
    assertThat(Files.readString(wide.resolve("model.json"))).contains("\"numbered\"");
    // The model has no feature 130,000, which is therefore ignored.
    Path other =
        Files.writeString(
            folder.resolve("other.svm"), "0 2:0.5 7:40\n1 2:0.5 120000:40 130000:9\n");

    assertThat(output(new String[] {"evaluate", wide.toString()}))
        .contains("accuracy 100.0 %", "on 12 samples");
    assertThat(output(new String[] {"evaluate", wide.toString()}, "--data", other.toString()))
        .contains("accuracy 100.0 %", "on 2 samples");
    assertThat(
            output(new String[] {"predict", wide.toString(), other.toString()}, "--format", "json")
                .lines())
        .satisfiesExactly(
            first -> assertThat(first).containsPattern("\"prediction\": ?\"0\""),
            second -> assertThat(second).containsPattern("\"prediction\": ?\"1\""));
  }

  private static Path simulated(String name, Path data, String... options) {
    Path out = folder.resolve(name);
    String[] arguments = {
      "simulate",
      "--data",
      data.toString(),
      "--learners",
      "2",
      "--updates",
      "20",
      "--no-bounds",
      "--set",
      "output.report=false",
      "--out",
      out.toString()
    };
    output(arguments, options);
    return out;
  }

  private static String evaluated(String... options) {
    return output(new String[] {"evaluate", run.toString()}, options);
  }

  /** Runs a command that must succeed, and returns its standard output. */
  private static String output(String[] arguments, String... options) {
    Capture command =
        Capture.of(
            Stream.concat(Arrays.stream(arguments), Arrays.stream(options)).toArray(String[]::new));
    assertThat(command.exit()).as(command.err()).isEqualTo(ExitCode.OK);
    return command.out();
  }
}
