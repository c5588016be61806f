package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.saved.ModelJson;
import dev.starling.saved.SavedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriftEndToEndTest {
  private static final String FINDING = "column 'height': 100 % of the values are unlike";

  @TempDir private Path folder;

  @Test
  void shouldNameAChangedUnitInEachCommandThatTakesAModel() throws IOException {
    String metres = table("metres.csv", 1);
    String centimetres = table("centimetres.csv", 100);
    String run = folder.resolve("run").toString();
    train("run", "--data=" + metres);

    assertThat(succeed("predict", run, metres).err()).doesNotContain("column 'height'");
    assertThat(succeed("predict", run, centimetres).err()).containsOnlyOnce(FINDING);
    assertThat(succeed("evaluate", run, "--data=" + centimetres).err()).containsOnlyOnce(FINDING);
    train("next", "--data=" + centimetres, "--from=" + run);
    assertThat(folder.resolve("next/summary.json")).content().containsOnlyOnce(FINDING);
  }

  @Test
  void shouldRecordNothingOfTheRowsUnderDpSgd() throws IOException {
    Path run = folder.resolve("run");
    train("run", "--data=" + table("metres.csv", 1));
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"),
            """
            {"features": [{"name": "height", "range": [0, 12]}],
             "target": {"name": "kind", "classes": ["elm", "oak"]}}
            """);
    train(
        "private",
        "--data=" + table("secret.csv", 1),
        "--schema=" + schema,
        "--set=privacy.epsilon=4");

    assertThat(SavedModel.open(run).description().profile()).hasSize(1);
    assertThat(SavedModel.open(folder.resolve("private")).description().profile()).isEmpty();
  }

  @Test
  void shouldTakeTheCountsOfCategoriesFromTheEmbeddingsOfAModelWithoutAProfile()
      throws IOException {
    String header = "height,bark,kind\n";
    Path mixed =
        Files.writeString(
            folder.resolve("mixed.csv"),
            header + "1,red,elm\n2,grey,oak\n3,red,oak\n4,grey,elm\n5,,oak\n".repeat(60));
    Path blank = Files.writeString(folder.resolve("blank.csv"), header + "3,,oak\n".repeat(100));
    Path run = folder.resolve("run");
    train("run", "--data=" + mixed, "--model=tabular:8");
    Files.writeString(
        run.resolve("model.json"),
        ModelJson.write(SavedModel.open(run).description().withProfile(List.of())));

    assertThat(succeed("predict", run.toString(), mixed.toString()).err())
        .doesNotContain("in training");
    assertThat(succeed("predict", run.toString(), blank.toString()).err())
        .containsOnlyOnce("column 'bark': 100 % of the values are missing, against");
  }

  private String table(String name, int factor) throws IOException {
    StringBuilder rows = new StringBuilder("height,kind\n");
    for (int i = 0; i < 300; i++) {
      rows.append(factor * (1.5 + i % 10)).append(i % 10 < 5 ? ",elm\n" : ",oak\n");
    }
    return Files.writeString(folder.resolve(name), rows).toString();
  }

  private void train(String name, String... options) {
    Stream<String> common =
        Stream.of(
            "simulate",
            "--learners=1",
            "--updates=100",
            "--no-baselines",
            "--set=output.report=false",
            "--out=" + folder.resolve(name));
    Capture trained = Capture.of(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    assertThat(folder.resolve(name).resolve("model.json")).as(trained.err()).exists();
  }

  private static Capture succeed(String... arguments) {
    Capture done = Capture.of(arguments);
    assertThat(done.exit()).as(done.err()).isEqualTo(ExitCode.OK);
    return done;
  }
}
