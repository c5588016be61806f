package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.RunConfig;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ModelMemoryTest {
  private static final long MEGABYTE = 1 << 20;

  @Test
  void shouldCountTheGradientAndThreeVectorsPerLearnerWithAdam() {
    RunDescription run = run("steps.optimizer=adam", "run.model=softmax", "algorithm.name=gossip");

    assertThatCode(() -> ModelMemory.require(run, 1 << 20, 1 << 20, 8, 100 * MEGABYTE))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> ModelMemory.require(run, 1 << 20, 1 << 20, 8, 99 * MEGABYTE))
        .hasMessageStartingWith("model softmax has 1,048,576 parameters")
        .hasMessageContaining("8 of its learners need at least 100 MB off the heap");
  }

  @Test
  void shouldCountTwoMoreVectorsPerLearnerWithAnAnchor() {
    RunDescription run = run("steps.optimizer=adam", "algorithm.name=anchored-gossip");

    assertThatThrownBy(() -> ModelMemory.require(run, 1 << 20, 1 << 20, 8, 163 * MEGABYTE))
        .hasMessageContaining("need at least 164 MB");
  }

  @Test
  void shouldRefuseTerabytesOfModelsBeforeAllocatingThem() {
    RunDescription run =
        run(
            "data.source=synthetic:linear?samples=20000",
            "data.split=iid",
            "run.topology=ring",
            "run.model=mlp:10000,10000",
            "run.learners=10000");

    assertThatThrownBy(() -> RunAssembly.openForAllLearners(run))
        .hasMessageContaining("10,000 of its learners need at least");
  }

  private static RunDescription run(String... settings) {
    return RunConfig.load(Optional.empty(), List.of(settings)).describe("run");
  }
}
