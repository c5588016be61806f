package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.node.TestRun;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;
import org.junit.jupiter.api.Test;

class DutyCycleTest {
  private static final RunDescription.Clock SLOW = TestRun.paced(1);
  private static final int MAX_CYCLES = 1_000;
  private static final int QUIET_CYCLES = 20;
  private static final long CYCLE_NS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

  @Test
  void shouldNotTakeAPauseOfTheMachineForAQuietStream() {
    try (FuzzedLane lane = new FuzzedLane(LaneRig.describe(2, SLOW, 100))) {
      lane.learnerSlot();
      DutyCycle duty = lane.newDutyCycle();
      AtomicLong quietNs = new AtomicLong();
      long received = 0;
      for (int cycle = 0; received == 0; cycle++) {
        assertThat(cycle).as("cycles without a frame").isLessThan(MAX_CYCLES);
        lane.pass(CYCLE_NS);
        duty.add(() -> {
          lane.pass(PAUSE_NS);
          quietNs.set(duty.quietNs());
        });
        lane.cycle(duty);
        received = lane.totals().get(LaneCounter.FRAMES_RECEIVED);
      }
      assertThat(quietNs).as("after frames have come").hasValue(0);
    }
  }

  @Test
  void shouldKeepTheScheduleOfATimedRunOnTheMachinesTimeThroughStalls() {
    int pauses = 5;
    RunDescription timed = LaneRig.describe(2, SLOW, 100).withLimits(TestRun.limits(0, 10));
    try (FuzzedLane lane = new FuzzedLane(timed)) {
      NanoClock laneClock = lane.leaveStallsOut();
      long startNs = laneClock.nanoTime();
      lane.learnerSlot();
      DutyCycle duty = lane.newDutyCycle();

      for (int pause = 0; pause < pauses; pause++) {
        lane.pass(PAUSE_NS);
        lane.cycle(duty);
      }

      assertThat(laneClock.nanoTime() - startNs).isLessThan(PAUSE_NS);
      assertThat(lane.learner(0).elapsedNs(laneClock.nanoTime())).isEqualTo(pauses * PAUSE_NS);
    }
  }

  @Test
  void shouldReportTheWaitForACoreWhileTheClocksRunAndNoMoreAfterThem() {
    try (FuzzedLane lane = new FuzzedLane(LaneRig.describe(2, SLOW, 100))) {
      lane.waitForACore(PAUSE_NS);
      lane.learnerSlot();
      lane.pass(PAUSE_NS);
      lane.waitForACore(PAUSE_NS);

      assertThat(lane.reported().get(LaneCounter.LANE_NS)).isEqualTo(2 * PAUSE_NS);
      assertThat(lane.reported().get(LaneCounter.CORE_WAIT_NS)).isEqualTo(PAUSE_NS);

      lane.stopClocks();
      lane.waitForACore(PAUSE_NS);

      assertThat(lane.reported().get(LaneCounter.CORE_WAIT_NS)).isEqualTo(PAUSE_NS);
    }
  }

  @Test
  void shouldCountTheTimeInWhichItLooksAndFindsNothing() {
    try (FuzzedLane lane = new FuzzedLane(LaneRig.describe(2, SLOW, 100))) {
      lane.learnerSlot();
      DutyCycle duty = lane.newDutyCycle();
      long received = 0;
      int quiet = 0;
      for (int cycle = 0; quiet < QUIET_CYCLES; cycle++) {
        assertThat(cycle).as("cycles with frames").isLessThan(MAX_CYCLES);
        lane.pass(LOOK_NS);
        lane.cycle(duty);
        long before = received;
        received = lane.totals().get(LaneCounter.FRAMES_RECEIVED);
        quiet = received > before ? 0 : quiet + 1;
      }
      assertThat(duty.quietNs()).isEqualTo(QUIET_CYCLES * LOOK_NS);
    }
  }

  @Test
  void shouldNotTakeAPauseBeforeALookForAQuietStream() {
    try (FuzzedLane lane = new FuzzedLane(LaneRig.describe(2, SLOW, 100))) {
      lane.learnerSlot();
      DutyCycle duty = lane.newDutyCycle();
      lane.cycle(duty);
      long beforeNs = duty.quietNs();
      lane.pass(PAUSE_NS);
      lane.cycle(duty);
      assertThat(duty.quietNs() - beforeNs).isLessThan(PAUSE_NS / 100);
    }
  }
}
