package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.source.DataSources;
import dev.starling.learning.Learner;
import dev.starling.run.NodeData;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs that go on from a saved model. */
class WarmStartDefaultsTest {
  @TempDir private Path folder;
  private ModelDescription before;
  private float[] theta;

  @BeforeEach
  void save() throws IOException {
    StringBuilder text = new StringBuilder("height,kind\n");
    for (int i = 0; i < 30; i++) {
      text.append(i).append(List.of(",oak\n", ",elm\n", ",fir\n").get(i % 3));
    }
    Path plants = Files.writeString(folder.resolve("plants.csv"), text);
    before = ModelDescription.of("1.2", "softmax", DataSources.open(plants.toString(), 7).schema());
    theta = new float[before.parameters()];
    for (int i = 0; i < theta.length; i++) {
      theta[i] = i + 0.5f;
    }
    Files.writeString(folder.resolve("model.json"), ModelJson.write(before));
    NpyFile.write(folder.resolve("model.npy"), theta);
  }

  @Test
  void shouldLetAllLearnersBeginFromIt() {
    RunAssembly assembly = RunAssembly.open(run("data.source=" + folder.resolve("plants.csv")));
    assertThat(assembly.description().model()).isEqualTo("softmax");
    try (Workspace workspace = assembly.newWorkspace()) {
      for (int id = 0; id < 2; id++) {
        try (Learner learner = assembly.newLearner(id, 0, workspace)) {
          assertThat(learner.parameters().toArray()).containsExactly(theta);
        }
      }
    }
  }

  @Test
  void shouldReadOtherDataAsItsOwnWere() throws IOException {
    Path others =
        Files.writeString(
            folder.resolve("others.csv"), "kind,height\nfir,100\nelm,200\nfir,300\nelm,400\n");
    RunAssembly assembly = RunAssembly.open(run("data.source=" + others));
    assertThat(assembly.data().schema()).isEqualTo(before.data());
    assertThat(assembly.data().train().classes()).isEqualTo(3);
  }

  @Test
  void shouldNameBothKindsWhereTheyDiffer() {
    RunDescription run = run("data.source=" + folder.resolve("plants.csv"), "run.model=mlp:4");
    assertThatThrownBy(() -> RunAssembly.open(run))
        .isInstanceOf(DataException.class)
        .hasMessageContaining("is softmax, and run.model is mlp:4");
  }

  @Test
  void shouldNameTheNodeThatDoesNotSeeIt() throws IOException {
    RunDescription run = run("data.source=" + folder.resolve("plants.csv"));
    Files.delete(folder.resolve("model.npy"));
    NodeData east = new NodeData("east", Optional.empty(), Optional.empty());
    assertThatThrownBy(() -> RunAssembly.open(run, east))
        .isInstanceOf(DataException.class)
        .hasMessageStartingWith("node east: " + folder + " contains no model.npy")
        .hasMessageEndingWith("run.from has to name a model that the node has or can fetch");
  }

  private RunDescription run(String... overrides) {
    List<String> all = new ArrayList<>(Arrays.asList(overrides));
    all.add("run.from=" + folder);
    all.add("run.learners=2");
    all.add("data.split=iid");
    return RunConfig.load(Optional.empty(), all).describe("small");
  }
}
