package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import ai.onnxruntime.OrtException;
import com.example.TellPlants;
import dev.starling.api.TrainedModel;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.ops.process.ExitCode;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A model is trained on a table and told of rows, by the command line and by another program. */
class PredictEndToEndTest {
  @TempDir private Path folder;

  @Test
  void shouldTellClassesOfRowsFromTheDirectoryOfARun() throws IOException, OrtException {
    StringBuilder plants = new StringBuilder("height;colour;kind\n");
    for (int i = 0; i < 100; i++) {
      plants.append(i % 10).append(i % 2 == 0 ? ",5;red;oak\n" : ",5;blue;elm\n");
    }
    Path data = Files.writeString(folder.resolve("plants.csv"), plants);
    Path run = folder.resolve("run");
    Capture trained =
        Capture.of(
            "simulate",
            "--data",
            data.toString(),
            "--learners",
            "2",
            "--model",
            "mlp:4",
            "--updates",
            "200",
            "--no-bounds",
            "--set",
            "output.report=false",
            "--quiet",
            "--out",
            run.toString());
    assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);

    Path rows =
        Files.writeString(folder.resolve("new.csv"), "colour,id,height\nblue,a,3.2\nred,b,\n");
    Path out = folder.resolve("told.csv");
    Capture told = Capture.of("predict", run.toString(), rows.toString(), "--out", out.toString());
    assertThat(told.exit()).as(told.err()).isEqualTo(ExitCode.OK);
    List<String> lines = Files.readAllLines(out);
    assertThat(lines.get(0))
        .isEqualTo("colour,id,height,prediction,probability elm,probability oak");
    assertThat(lines.get(1)).startsWith("blue,a,3.2,elm,0.");
    assertThat(lines.get(2)).startsWith("red,b,,oak,");

    double[][] heights = {{3.2}, {Double.NaN}};
    String[][] colours = {{"blue"}, {"red"}};
    assertThat(TellPlants.tell(run.resolve("model.onnx").toString(), heights, colours))
        .containsExactly("elm", "oak");
  }

  @Test
  void shouldShowMissingValuesToTheModelInABatchThatSpansParts() throws IOException {
    // The imputed median is 2, so only the mark tells a missing height from that value.
    String rows = "height,kind\n" + "1,oak\n2,oak\n3,oak\n,elm\n".repeat(25);
    Path parts = Files.createDirectory(folder.resolve("parts"));
    for (int part = 0; part < 4; part++) {
      Files.writeString(parts.resolve("part-0000" + part + ".csv"), rows);
    }
    String run = folder.resolve("run").toString();
    Capture trained =
        Capture.of(
            "simulate",
            "--data=" + parts,
            "--learners=1",
            "--model=tabular:16",
            "--updates=300",
            "--no-baselines",
            "--set=output.report=false",
            "--out=" + run);
    assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);

    assertThat(Capture.of("predict", run, parts.toString()).out().lines().skip(1))
        .hasSize(400)
        .allMatch(line -> line.matches("(\\d,oak,oak|,elm,elm),.*"));
    TrainedModel model = TrainedModel.open(Path.of(run));
    assertThat(model.predict(Float.NaN).label()).isEqualTo("elm");
    assertThat(model.predict(2).label()).isEqualTo("oak");
  }

  @Test
  @Timeout(120)
  void shouldLeaveNoFileAfterSigterm() throws IOException, InterruptedException {
    DataSchema schema =
        new DataSchema(
            List.of(FeatureColumn.ofNumbers("x", 0, Scale.NONE)), Target.ofNumber("y", Scale.NONE));
    Files.writeString(
        folder.resolve("model.json"), ModelJson.write(ModelDescription.of("1", "linear", schema)));
    NpyFile.write(folder.resolve("model.npy"), new float[2]);
    Path out = Files.createDirectory(folder.resolve("out"));
    List<String> command = StarlingJvm.command("-Xmx256m");
    command.addAll(List.of("predict", folder.toString(), "-", "--out=" + out.resolve("a.csv")));
    Process predict = new ProcessBuilder(command).start();
    try {
      // The write returns once the command has read far beyond the start of its input.
      String rows = "x,id\n" + ("1," + "a".repeat(100) + "\n").repeat(100_000);
      predict.getOutputStream().write(rows.getBytes(StandardCharsets.UTF_8));
      assertThat(out).isNotEmptyDirectory();

      // Process.destroy would also end the input.
      predict.toHandle().destroy();

      assertThat(predict.waitFor()).isEqualTo(ExitCode.INTERRUPTED.number());
      assertThat(out).isEmptyDirectory();
    } finally {
      predict.destroyForcibly();
    }
  }

  @Test
  void shouldSayInOneLineWhatIsMissing() throws IOException {
    Path rows = Files.writeString(folder.resolve("new.csv"), "a,b\n1,2\n");
    Capture missing =
        Capture.of("predict", folder.resolve("model.npy").toString(), rows.toString());
    assertThat(missing.exit()).isEqualTo(ExitCode.DATA);
    assertThat(missing.err().strip()).contains("there is no such model file").doesNotContain("\n");
    Capture noRun = Capture.of("predict", folder.toString(), rows.toString());
    assertThat(noRun.err()).contains("contains no model.npy");
  }
}
