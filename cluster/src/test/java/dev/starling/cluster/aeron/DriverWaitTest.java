package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DriverWaitTest {
  private static final int TERM_BYTES = 16 << 20;
  private static final long TIMER_SLACK_NS = 50_000;
  private static final long SECOND_NS = 1_000_000_000;

  private long nowNs;
  private long workNs;
  private boolean hasPackets = true;
  private final DriverWait wait =
      new DriverWait(TERM_BYTES, () -> hasPackets, ns -> workNs += ns, () -> nowNs);

  @Test
  void shouldDelayAFrameByAQuarterOfTheSilenceAndTwoMillisecondsAtMost() {
    nowNs = 400_000;
    assertThat(wait.parkNs()).isEqualTo(100_000);
    nowNs = SECOND_NS;
    assertThat(wait.parkNs()).isEqualTo(2_000_000);
  }

  @Test
  void shouldPollEagerlyAgainAfterWork() {
    nowNs = SECOND_NS;
    wait.idle(1);
    assertThat(wait.parkNs()).isPositive().isLessThan(TIMER_SLACK_NS);
  }

  @Test
  void shouldWakeLessThanOnceAMillisecondBetweenRareExchanges() {
    int wakeUps = 0;
    for (; nowNs < SECOND_NS / 20; nowNs += wait.parkNs() + TIMER_SLACK_NS) {
      wakeUps++;
    }
    assertThat(wakeUps).isLessThan(50);
  }

  @Test
  void shouldParkWhileALaneFillsHalfATermIfAllNodesAreLocal() {
    hasPackets = false;
    assertThat(wait.parkNs()).isBetween(500_000L, 1_000_000L);
  }

  @Test
  void shouldCountOnlyTheTimeOfCyclesWithWork() {
    nowNs = 100;
    wait.idle(0);
    nowNs = 130;
    wait.idle(1);
    nowNs = 135;
    wait.idle(2);
    nowNs = 200;
    wait.idle(0);

    assertThat(workNs).isEqualTo(35);
  }
}
