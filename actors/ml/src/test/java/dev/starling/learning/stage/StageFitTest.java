package dev.starling.learning.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.stage.StageFit.Host;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The three stages hold 4, 3 and 2 vectors of their parameters, at 4 bytes each. */
class StageFitTest {
  private static final long[] LAYERS = LongStream.generate(() -> 100).limit(12).toArray();

  @Test
  void shouldFitAModelWhoseBalancedStagesExceedTheSmallHosts() {
    // Balanced stages of 2, 4 and 6 layers take 3,200, 4,800 and 4,800 bytes.
    assertThat(StageCut.of(LAYERS, 3)).containsExactly(0, 2, 6, 12);
    List<Host> hosts = List.of(new Host(9_000, 1), new Host(3_000, 1), new Host(3_000, 1));

    // These take 1,600, 2,400 and 7,200 bytes.
    assertThat(StageFit.of(LAYERS, hosts).orElseThrow()).containsExactly(0, 1, 3, 12);
  }

  @Test
  void shouldKeepEachStageSmallEnoughToBeSaved() {
    List<Host> hosts = List.of(new Host(4_500, 1), new Host(1_500, 1), new Host(1_500, 1));

    // Nine layers take 3,600 bytes, which is more than three quarters of the large heap.
    assertThat(StageFit.of(LAYERS, hosts).orElseThrow()).containsExactly(0, 2, 4, 12);
  }

  @Test
  void shouldGiveTheFastHostMostLayersIfMemoryIsAmple() {
    List<Host> hosts = List.of(new Host(1e9, 4), new Host(1e9, 1), new Host(1e9, 1));

    int[] cut = StageFit.of(LAYERS, hosts).orElseThrow();

    assertThat(IntStream.range(0, 3).map(stage -> cut[stage + 1] - cut[stage]).max().orElseThrow())
        .isBetween(7, 10);
  }

  @Test
  void shouldKeepTheBalancedCutForEqualHostsOrAmpleMemory() {
    assertThat(StageFit.of(LAYERS, Collections.nCopies(3, new Host(3_000, 1)))).isEmpty();
    assertThat(StageFit.of(LAYERS, List.of(new Host(3e9, 1.5), new Host(1e9, 1), new Host(1e9, 1))))
        .isEmpty();
  }
}
