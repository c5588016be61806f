package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.run.DataPlacement;
import dev.starling.run.NodeData;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whoever opens a run that others have opened reads what they have read. */
class SameDataTest {
  private static final List<String> KINDS = List.of("cat", "dog", "horse");

  @TempDir private Path here;
  @TempDir private Path there;

  @BeforeEach
  void write() throws IOException {
    Files.writeString(here.resolve("animals.csv"), animals());
    Files.writeString(there.resolve("animals.csv"), animals());
  }

  @Test
  void shouldKnowTheSameDataWhereverTheyLie() {
    RunDescription run = opened(run());
    assertThat(run.data().fingerprint())
        .startsWith("30 samples of 2 features, classes cat, dog, horse");
    assertThat(RunAssembly.open(run, node(there)).description()).isEqualTo(run);
  }

  @ParameterizedTest
  @CsvSource({"'3,0,cat', '3,0,dog'", "'3,0,cat', '3,1,cat'", "'3,0,cat\n', ''", "horse, cow"})
  void shouldRefuseOthersWithBothValues(String before, String after) throws IOException {
    RunDescription run = opened(run());
    Files.writeString(there.resolve("animals.csv"), animals().replace(before, after));
    assertThatThrownBy(() -> RunAssembly.open(run, node(there)))
        .isInstanceOf(DataException.class)
        .hasMessageStartingWith("node there: the data are not those of the run: ")
        .hasMessageEndingWith(" here, and " + run.data().fingerprint() + " where it was submitted");
  }

  /** Nobody else knows the rows that a node has for itself. */
  @Test
  void shouldCompareTheHeldOutDataAloneWhereNodesHaveTheirOwn() throws IOException {
    RunDescription run = opened(run().withPlacement(DataPlacement.LOCAL));
    Files.writeString(there.resolve("mine.csv"), "kind,age,height\ndog,1,2\n");
    assertThat(RunAssembly.countOwn(run, node(there))).isEqualTo(1);
    assertThat(RunAssembly.open(run, node(there)).description()).isEqualTo(run);

    Files.writeString(there.resolve("animals.csv"), animals().replace("3,0,cat", "3,0,dog"));
    assertThatThrownBy(() -> RunAssembly.open(run, node(there)))
        .hasMessageContaining("the data are not those of the run");
  }

  private RunDescription opened(RunDescription run) {
    return RunAssembly.open(run, node(here)).description();
  }

  private static NodeData node(Path folder) {
    return new NodeData("there", Optional.of(folder), Optional.empty());
  }

  private static RunDescription run() {
    List<String> keys =
        List.of("data.source=/nowhere/animals.csv", "run.learners=2", "run.model=softmax");
    return RunConfig.load(Optional.empty(), keys).describe("small");
  }

  private static String animals() {
    StringBuilder text = new StringBuilder("height,age,kind\n");
    for (int i = 0; i < 30; i++) {
      text.append("%d,%d,%s\n".formatted(i, i % 3, KINDS.get(i % 3)));
    }
    return text.toString();
  }
}
