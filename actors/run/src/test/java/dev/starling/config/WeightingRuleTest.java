package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.settings.Objective;
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunAssembly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WeightingRuleTest {
  private static final Hardware TWO_CORES = Hardware.ofThisMachine(2);

  @TempDir private Path folder;

  private Path table;

  /** The clients a, b and c have 600, 240 and 60 rows. */
  @BeforeEach
  void writeTable() throws IOException {
    StringBuilder text = new StringBuilder("owner,level,ill\n");
    for (int row = 0; row < 900; row++) {
      String owner = row < 600 ? "a" : row < 840 ? "b" : "c";
      text.append(owner + "," + (row + 0.5) + (row % 2 == 0 ? ",yes\n" : ",no\n"));
    }
    table = Files.writeString(folder.resolve("table.csv"), text);
  }

  @Test
  void shouldTrainASmallClientInItsShareOfTheUpdatesWhereLearnersShareCores() {
    RunAssembly byFrequency = RunAssembly.open(load().on(() -> TWO_CORES).describe());
    RunAssembly byRate = RunAssembly.open(load().describe());

    assertThat(trainedOf1000(byFrequency, 0)).isEqualTo(1000);
    assertThat(trainedOf1000(byFrequency, 1)).isEqualTo(800);
    assertThat(trainedOf1000(byFrequency, 2)).isEqualTo(200);
    assertThat(trainedOf1000(byRate, 2)).isEqualTo(1000);
    assertThat(byFrequency.epochsPerUpdate() / byRate.epochsPerUpdate())
        .isCloseTo(2.0 / 3, within(1e-9));
  }

  @Test
  void shouldKeepTheRateWithACorePerLearnerAndOnACluster() {
    NodeCapacity node = new NodeCapacity(1, 1L << 32);

    assertThat(
            List.of(
                Hardware.ofThisMachine(3),
                new Hardware(List.of(node), true),
                new Hardware(Collections.nCopies(2, node), false)))
        .noneMatch(hardware -> load().on(() -> hardware).describe().weightsByFrequency());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps.weighting=rate",
        "run.updates=500 steps.schedule=plateau",
        "run.epochs=5 steps.schedule=plateau",
        "run.model=mlp:8",
        "data.split=iid",
        "algorithm.name=gossip",
        "steps.objective=per-learner",
        "clock.kind=paced"
      })
  void shouldKeepTheRateInOtherRuns(String settings) {
    assertThat(load(settings.split(" ", -1)).on(() -> TWO_CORES).describe().weightsByFrequency())
        .isFalse();
  }

  @Test
  void shouldKeepAStoredWeightingOnOtherHardware() throws IOException {
    Path file =
        Files.writeString(folder.resolve("stored.conf"), load().on(() -> TWO_CORES).render());

    RunConfig stored = RunConfig.load(Optional.of(file), List.of());

    assertThat(stored.on(() -> Hardware.ofThisMachine(8)).describe().weightsByFrequency()).isTrue();
  }

  private static long trainedOf1000(RunAssembly assembly, int learner) {
    Objective objective = assembly.settingsOf(learner).objective();
    return LongStream.range(0, 1000).filter(objective::trainsIn).count();
  }

  private RunConfig load(String... more) {
    List<String> settings =
        new ArrayList<>(
            List.of("data.source=" + table, "data.split=by:owner", "run.model=tabular"));
    settings.addAll(List.of(more));
    return RunConfig.load(Optional.empty(), settings);
  }
}
