package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.learning.stage.StageLoad;
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunAssembly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StageLayersRuleTest {
  private static final long HEAP_BYTES = 1_100_000;

  private static final Hardware ONE_ONE_THREE =
      new Hardware(List.of(node(HEAP_BYTES), node(3 * HEAP_BYTES), node(HEAP_BYTES)), true);

  @TempDir private Path folder;

  @Test
  void shouldFitHeapsOfOneOneAndThreeThatBalancedStagesExceed() {
    RunConfig fitted = load().on(() -> ONE_ONE_THREE);

    assertThat(sortedBytes(load())[0]).isGreaterThan(HEAP_BYTES);
    assertThat(sortedBytes(fitted)[1]).isLessThan(HEAP_BYTES);
    assertThat(sortedBytes(fitted)[2]).isLessThan(3 * HEAP_BYTES);
    assertThat(fitted.announced()).extracting(DerivedValue::key).contains("run.stage-layers");
  }

  @Test
  void shouldKeepAStoredCutOnOtherNodes() throws IOException {
    Hardware equal = new Hardware(Collections.nCopies(3, node(HEAP_BYTES)), true);
    RunConfig fitted = load().on(() -> ONE_ONE_THREE);

    assertThat(stored(fitted).on(() -> equal).describe().stageLayers())
        .hasSize(3)
        .isEqualTo(fitted.describe().stageLayers());
    assertThat(stored(load().on(() -> equal)).on(() -> ONE_ONE_THREE).describe().stageLayers())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1,12 | must give each of the 3 stages at least one layer, was [1, 12]",
        "0,1,12 | must give each of the 3 stages at least one layer",
        "few | must be auto, balanced, or a number for each stage",
        "1,1,4 | adds up to 6 layers, but the model has 13"
      })
  void shouldSayWhyACutCannotBeUsed(String cut, String reason) {
    assertThatThrownBy(() -> RunAssembly.open(load("run.stage-layers=" + cut).describe()))
        .hasMessageContainingAll("run.stage-layers", reason);
  }

  private RunConfig stored(RunConfig config) throws IOException {
    Path file = Files.writeString(folder.resolve("stored.conf"), config.render());
    return RunConfig.load(Optional.of(file), List.of());
  }

  private static long[] sortedBytes(RunConfig config) {
    return RunAssembly.open(config.describe()).stageLoads().stream()
        .mapToLong(StageLoad::memoryBytes)
        .sorted()
        .toArray();
  }

  private static RunConfig load(String... more) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "data.source=digits",
                "run.model=mlp:200" + ",200".repeat(11),
                "run.stages=3",
                "run.learners=3"));
    all.addAll(List.of(more));
    return RunConfig.load(Optional.empty(), all);
  }

  private static NodeCapacity node(long heapBytes) {
    return new NodeCapacity(1, Long.MAX_VALUE, heapBytes, 1e9);
  }
}
