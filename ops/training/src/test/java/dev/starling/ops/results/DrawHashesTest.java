package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import org.junit.jupiter.api.Test;

class DrawHashesTest {
  private static final int LEARNERS = 4;

  @Test
  void shouldTellAllThatTheSeedHasDecided() {
    assertThat(DrawHashes.of(totals(LEARNERS), LEARNERS, LEARNERS, false).lines().lines())
        .containsExactly(
            "partition-hash 00000000000000aa",
            "batch-hash 00000000000000bb",
            "peer-hash 00000000000000cc");
  }

  @Test
  void shouldKeepThePartitionsAndSayWhyTheDrawsAreMissingWhenLearnersMoved() {
    assertThat(DrawHashes.of(totals(3), LEARNERS, LEARNERS, true).lines().lines())
        .containsExactly(
            "partition-hash 00000000000000aa",
            "no batch-hash and peer-hash: learners moved or restarted, which changes their random draws");
  }

  @Test
  void shouldSayThatARunWasTooShortToCompareItsDraws() {
    assertThat(DrawHashes.of(totals(3), LEARNERS, LEARNERS, false).lines())
        .contains("no batch-hash and peer-hash: some learners made too few draws to compare");
  }

  @Test
  void shouldGiveNoPartitionsOfOnlySomeLearners() {
    assertThat(DrawHashes.of(totals(3), 3, LEARNERS, false).lines().lines())
        .containsExactly(
            "no partition-hash: not all learners were present at the end",
            "no batch-hash and peer-hash: not all learners were present at the end");
  }

  private static CounterTotals totals(int complete) {
    return CounterTotals.none()
        .add(LaneCounter.DRAWS_COMPLETE, complete)
        .add(LaneCounter.DRAWS_PARTITIONS, 0xaa)
        .add(LaneCounter.DRAWS_BATCHES, 0xbb)
        .add(LaneCounter.DRAWS_PEERS, 0xcc);
  }
}
