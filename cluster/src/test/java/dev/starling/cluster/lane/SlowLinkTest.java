package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.node.TestRun;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A node whose link carries less than its learners ask for, on real lanes and a real driver. */
class SlowLinkTest {
  private static final int LEARNERS = 8;
  private static final RunDescription.Clock PACED = TestRun.paced(20);

  @Test
  void shouldHoldPushesBackAndClampTheRateOfAllAlike() throws Exception {
    // 8 learners at 200 pushes per second of some 3 kB ask for 5 MB per second.
    RunDescription.Faults slow = new RunDescription.Faults(0, "none", 0, "", 500_000, "");
    try (LaneRig rig = new LaneRig(2, LaneRig.describe(LEARNERS, PACED, 200, slow))) {
      rig.begin();
      CounterTotals totals = rig.awaitMore(LearnerCounter.PUSHES_SENT, 80 * LEARNERS);
      assertThat(totals.get(LaneCounter.HELD_BY_EGRESS)).isPositive();
      assertThat(totals.get(LearnerCounter.PUSHES_BUSY))
          .isGreaterThan(totals.get(LearnerCounter.PUSHES_SENT));
      AtomicReference<AchievedGossip> carried = new AtomicReference<>(AchievedGossip.NONE);
      AtomicReference<Long> fewestSent = new AtomicReference<>(Long.MAX_VALUE);
      for (Lane lane : rig.lanes.all()) {
        LaneRig.await(
            lane.visit(learner -> {
              carried.updateAndGet(sum -> sum.plus(learner));
              fewestSent.updateAndGet(
                  least -> Math.min(least, learner.counters().get(LearnerCounter.PUSHES_SENT)));
            }));
      }
      assertThat(carried.get().clampedShare()).isEqualTo(1);
      assertThat(carried.get().rate()).isBetween(5.0, 60.0);
      assertThat(fewestSent.get()).as("of 80 on average, nobody is silenced").isGreaterThan(40);
    }
  }
}
