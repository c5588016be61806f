package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.DoubleSummaryStatistics;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneAssignmentTest {
  private static final long SEED = 11;

  @Test
  void shouldSeparateTwoBusyLearnersThatWouldShareALane() {
    double[] work = {1, 0.2, 1, 0.25};

    LaneAssignment lanes = LaneAssignment.balanced(2, work.length, learner -> work[learner]);

    assertThat(lanes.laneOf(0)).isNotEqualTo(lanes.laneOf(2));
  }

  @Test
  void shouldGiveEachLearnerItsOwnSlotAndKeepTheLanesWithinOneLearnersWork() {
    SplittableRandom random = new SplittableRandom(SEED);
    for (int trial = 0; trial < 500; trial++) {
      int count = random.nextInt(1, 9);
      double[] work = random.doubles(random.nextInt(1, 40)).toArray();

      LaneAssignment lanes = LaneAssignment.balanced(count, work.length, learner -> work[learner]);

      assertThat(IntStream.range(0, work.length).map(id -> id / count * count + lanes.laneOf(id)))
          .as("seed %d, trial %d", SEED, trial)
          .doesNotHaveDuplicates();
      double[] loads = new double[count];
      IntStream.range(0, work.length).forEach(id -> loads[lanes.laneOf(id)] += work[id]);
      DoubleSummaryStatistics all = DoubleStream.of(loads).summaryStatistics();
      assertThat(all.getMax() - all.getMin())
          .as("seed %d, trial %d", SEED, trial)
          .isLessThanOrEqualTo(DoubleStream.of(work).max().orElseThrow() + 1e-12);
    }
  }

  @Test
  void shouldNameALaneForALearnerThatDoesNotExist() {
    LaneAssignment lanes = LaneAssignment.balanced(3, 4, learner -> 1);

    assertThat(IntStream.of(-1, 4, Integer.MAX_VALUE).map(lanes::laneOf)).containsExactly(2, 1, 1);
  }
}
