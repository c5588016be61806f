package dev.starling.learning.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class StageCutTest {
  /** mlp:512,512,512 on 784 features and 10 classes. */
  private static final long[] LAYERS = {401_920, 262_656, 262_656, 5_130};

  @Test
  void shouldGiveNoStageHalfOfTheModel() {
    assertThat(StageCut.of(LAYERS, 3)).containsExactly(0, 1, 2, 4);
  }

  @Test
  void shouldLeaveLessToTheFirstStagesWhichKeepMoreVersions() {
    long[] even = new long[12];
    Arrays.fill(even, 100);
    int[] cut = StageCut.of(even, 3);

    // 4, 3 and 2 vectors as long as their parameters: 2 · 4, 4 · 3 and 6 · 2 layers
    assertThat(cut).containsExactly(0, 2, 6, 12);
  }

  @Test
  void shouldRefuseMoreStagesThanLayers() {
    assertThatThrownBy(() -> StageCut.of(new long[] {10, 10}, 3))
        .hasMessageContaining("2 layers cannot be cut into 3 stages");
  }
}
