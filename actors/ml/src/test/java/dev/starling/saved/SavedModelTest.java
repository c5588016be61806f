package dev.starling.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.model.Models;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.layers.Layer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nd4j.linalg.activations.Activation;

class SavedModelTest {
  private static final ModelDescription DESCRIPTION =
      ModelDescription.of("1.2", "linear", Schemas.plants(Schemas.weight()));
  private static final float[] THETA = {1, 2, 3, 4, 5, 6};

  @TempDir private Path run;

  @BeforeEach
  void save() throws IOException {
    Files.createDirectories(run.resolve("models"));
    Files.writeString(run.resolve("model.json"), ModelJson.write(DESCRIPTION));
    NpyFile.write(run.resolve("model.npy"), THETA);
    NpyFile.write(run.resolve("models/3.npy"), THETA);
  }

  @Test
  void shouldOpenByAnyOfItsNames() {
    for (Path name :
        List.of(
            run,
            run.resolve("model.npy"),
            run.resolve("model.json"),
            run.resolve("models/3.npy"))) {
      SavedModel model = SavedModel.open(name);
      assertThat(model.description()).isEqualTo(DESCRIPTION);
      assertThat(model.theta()).containsExactly(THETA);
    }
  }

  @Test
  void shouldParseADescriptionAgainOnlyIfItsTextHasChanged() throws IOException {
    assertThat(SavedModel.open(run).description()).isSameAs(SavedModel.open(run).description());

    Files.writeString(
        run.resolve("model.json"), ModelJson.write(DESCRIPTION).replace("\"1.2\"", "\"1.3\""));

    assertThat(SavedModel.open(run).description().starling()).isEqualTo("1.3");
  }

  @Test
  void shouldOpenUnderANameOfTheUsers() throws IOException {
    Files.move(run.resolve("model.json"), run.resolve("plants.json"));
    Files.move(run.resolve("model.npy"), run.resolve("plants.npy"));
    assertThat(SavedModel.open(run.resolve("plants.npy")).description()).isEqualTo(DESCRIPTION);
    assertThat(SavedModel.open(run.resolve("plants.json")).theta()).containsExactly(THETA);
  }

  @Test
  void shouldOpenAZipOfBothFiles() throws IOException {
    Path zip = run.resolve("plants.zip");
    try (FileSystem inside = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
      Path folder = Files.createDirectory(inside.getPath("plants"));
      Files.copy(run.resolve("model.npy"), folder.resolve("model.npy"));
      Files.copy(run.resolve("model.json"), folder.resolve("model.json"));
    }
    SavedModel model = SavedModel.open(zip);
    assertThat(model.description()).isEqualTo(DESCRIPTION);
    assertThat(model.theta()).containsExactly(THETA);
  }

  @Test
  void shouldSayWhatToNameInsteadOfAnotherFile() throws IOException {
    Path onnx = Files.writeString(run.resolve("model.onnx"), "onnx");
    assertRefused(onnx, "specify its run directory instead");
    for (String name : List.of("broken.zip", "broken")) {
      assertRefused(Files.writeString(run.resolve(name), "PK\3\4 and no more"), "cannot be read");
    }
    Files.delete(run.resolve("model.json"));
    assertRefused(Files.writeString(run.resolve("new.csv"), "height,kind"), "not an .npy file");
  }

  @Test
  void shouldKeepANetworkWhoseFileIsGone() throws IOException {
    Path file = run.resolve("network.json");
    Layer last = new OutputLayer.Builder().nIn(5).nOut(2).activation(Activation.SOFTMAX).build();
    Files.writeString(
        file, new NeuralNetConfiguration.Builder().list().layer(last).build().toJson());
    ModelDescription network =
        ModelDescription.of(
            "1.2", "dl4j:" + file, Schemas.plants(Schemas.kinds(List.of("a", "b"))));
    Files.delete(file);
    Files.writeString(run.resolve("model.json"), ModelJson.write(network));
    NpyFile.write(run.resolve("model.npy"), new float[12]);
    SavedModel saved = SavedModel.open(run);
    assertThat(saved.description()).isEqualTo(network);
    assertThat(Models.parse(saved.kind()).definition()).isEqualTo(network.definition());
  }

  @Test
  void shouldSayWhatIsMissing() throws IOException {
    assertRefused(run.resolve("other.npy"), "there is no such model file");
    assertRefused(run.resolve("models"), "contains no model.npy");
    Files.delete(run.resolve("model.json"));
    assertRefused(run, "has no model.json beside it");
  }

  @Test
  void shouldNameBothLengthsWhereThetaIsAnotherModels() {
    NpyFile.write(run.resolve("model.npy"), new float[7]);
    assertRefused(run, "contains 7 parameters, but " + run.resolve("model.json") + " describes");
  }

  @Test
  void shouldRefuseADescriptionThatWasChanged() throws IOException {
    Path json = run.resolve("model.json");
    Files.writeString(json, Files.readString(json).replace("\"biases\" : 5", "\"biases\" : 4"));
    assertRefused(run, "damaged");
    Files.writeString(
        json, ModelJson.write(DESCRIPTION).replace("\"model\" : \"linear", "\"model\" : \"liner"));
    assertRefused(run, "did you mean linear?");
  }

  private static void assertRefused(Path named, String words) {
    assertThatThrownBy(() -> SavedModel.open(named))
        .isInstanceOf(DataException.class)
        .hasMessageContaining(words)
        .hasMessageNotContaining("\n");
  }
}
