package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrainRateTest {
  private static final long TENTH_NS = DrainRate.WINDOW_NS / 10;

  private final DrainRate drain = new DrainRate(0);
  private long nowNs;
  private long positionBytes;

  @Test
  void shouldNotTakeIdleTimeForASlowLink() {
    nowNs += 600 * TENTH_NS;
    assertThat(fill(5, 1000)).as("before a window has passed").isEqualTo(1000);
    assertThat(fill(5, 1000)).isEqualTo(1000);
  }

  @Test
  void shouldFollowALinkThatSlowsDown() {
    fill(10, 1000);
    assertThat(fill(10, 4000)).isEqualTo(4000);
  }

  @Test
  void shouldForgetTheRateOnceTheStreamHasRoom() {
    fill(10, 1000);
    nowNs += DrainRate.WINDOW_NS;
    assertThat(drain.nsPerByte(nowNs)).isZero();
    assertThat(fill(0, 1000)).as("after a single refusal").isZero();
  }

  /** Keeps the stream full for some tenths of a window, and returns the last estimate. */
  private double fill(int tenths, long nsPerByte) {
    drain.onRefused(positionBytes, nowNs);
    for (int i = 0; i < tenths; i++) {
      nowNs += TENTH_NS;
      positionBytes += TENTH_NS / nsPerByte;
      drain.onRefused(positionBytes, nowNs);
    }
    return drain.nsPerByte(nowNs);
  }
}
