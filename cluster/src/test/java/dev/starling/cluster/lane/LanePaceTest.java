package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.gossiprate.GossipPlan;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LanePaceTest {
  private static final long NS_PER_SECOND = 1_000_000_000;
  private static final GossipPlan PACED = GossipPlan.ofLength(1).withMaxRate(500);

  @ParameterizedTest
  @ValueSource(longs = {500_000, 1_000_000, 2_000_000, 10_000_000})
  void shouldAllowThePlannedUpdatesPerSecondHoweverLateAnIdleLaneWakes(long cycleNs) {
    AtomicLong machine = new AtomicLong(-7 * NS_PER_SECOND);
    LaneClock clock = new LaneClock(machine::get);
    clock.reset(true);
    LanePace pace = new LanePace();
    long startNs = clock.nanoTime();
    assertThat(pace.convert(PACED, machine.get(), startNs).maxRate()).isEqualTo(500);

    for (long elapsedNs = 0; elapsedNs < NS_PER_SECOND; elapsedNs += cycleNs) {
      machine.addAndGet(cycleNs);
      clock.beginCycle(false);
    }

    double laneSeconds = (double) (clock.nanoTime() - startNs) / NS_PER_SECOND;
    double rate = pace.convert(PACED, machine.get(), clock.nanoTime()).maxRate();
    assertThat(rate * laneSeconds).isCloseTo(500, withinPercentage(0.1));
  }

  @Test
  void shouldKeepThePaceIfNoLaneTimeHasPassed() {
    LanePace pace = new LanePace();
    pace.convert(PACED, 0, 0);

    assertThat(pace.convert(PACED, NS_PER_SECOND, 0).maxRate()).isEqualTo(500);
  }
}
