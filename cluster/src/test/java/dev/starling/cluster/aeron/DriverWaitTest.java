package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.driver.status.SystemCounterDescriptor;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DriverWaitTest {
  private static final int TERM_BYTES = 16 << 20;
  private static final long TIMER_SLACK_NS = 50_000;
  private static final long SECOND_NS = 1_000_000_000;

  private long nowNs;
  private long workNs;
  private long toleratedNs;
  private final Map<SystemCounterDescriptor, Long> counters =
      new EnumMap<>(Map.of(SystemCounterDescriptor.BYTES_SENT, 1000L));
  private final DriverWait wait =
      new DriverWait(
          TERM_BYTES,
          new DriverTraffic(counter -> counters.getOrDefault(counter, 0L)),
          ns -> workNs += ns,
          () -> toleratedNs,
          () -> nowNs);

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
    counters.clear();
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

  @Test
  void shouldStayParkedAfterAHeartbeatButNotAfterDataBesideIt() {
    wait.idle(1000);
    nowNs = SECOND_NS;
    counters.put(SystemCounterDescriptor.HEARTBEATS_SENT, 1L);
    counters.put(SystemCounterDescriptor.BYTES_SENT, 1032L);
    wait.idle(32);

    assertThat(wait.parkNs()).isEqualTo(2_000_000);

    counters.put(SystemCounterDescriptor.STATUS_MESSAGES_SENT, 1L);
    counters.put(SystemCounterDescriptor.BYTES_RECEIVED, 64L);
    wait.idle(65);

    assertThat(wait.parkNs()).isLessThan(TIMER_SLACK_NS);
  }

  @Test
  void shouldUseAToleratedDelayOnlyAfterASilence() {
    toleratedNs = 10_000_000;
    assertThat(wait.parkNs()).isEqualTo(1_000_000);
    nowNs = SECOND_NS;
    assertThat(wait.parkNs()).isEqualTo(toleratedNs);
    toleratedNs = SECOND_NS;
    assertThat(wait.parkNs()).isEqualTo(16_000_000);
  }
}
