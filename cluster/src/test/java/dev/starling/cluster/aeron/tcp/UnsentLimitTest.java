package dev.starling.cluster.aeron.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A writer and a queue that a link drains, in virtual time. */
class UnsentLimitTest {
  private static final long MS = 1_000_000;
  private static final int FRAME_BYTES = 8192;
  private static final int CAPACITY_BYTES = 16 << 20;

  private final UnsentLimit limit = new UnsentLimit(10 * MS, CAPACITY_BYTES);
  private long nowNs;
  private double queuedBytes;

  /** Fills the queue once per cycle for two seconds, and returns the fraction of the link used. */
  private double saturate(double bytesPerSecond, long cycleNs) {
    double carried = 0;
    for (long endNs = nowNs + 2000 * MS; nowNs < endNs; nowNs += cycleNs) {
      if (queuedBytes == 0) {
        limit.onEmpty();
      }
      while (queuedBytes < limit.bytes()) {
        queuedBytes += FRAME_BYTES;
        limit.onAccepted(FRAME_BYTES, nowNs);
      }
      limit.onRefused(nowNs);
      double drained = Math.min(queuedBytes, bytesPerSecond * cycleNs / 1e9);
      queuedBytes -= drained;
      carried += drained;
    }
    return carried / (2 * bytesPerSecond);
  }

  @ParameterizedTest
  @ValueSource(doubles = {2.5e6, 12.5e6, 125e6, 1.25e9})
  void shouldHoldTheTargetTimeOfTheRate(double bytesPerSecond) {
    saturate(bytesPerSecond, MS / 10);
    assertThat(limit.bytes() / bytesPerSecond).isCloseTo(0.010, withinPercentage(15));
  }

  @Test
  void shouldKeepTheLinkBusyWhileTheWriterIsAwayForLongSteps() {
    saturate(12.5e6, 50 * MS);
    assertThat(saturate(12.5e6, 50 * MS)).isGreaterThan(0.99);
    assertThat(limit.bytes() / 12.5e6).isCloseTo(0.060, withinPercentage(15));
  }

  @Test
  void shouldFollowALinkThatSlowsDown() {
    saturate(125e6, MS / 10);
    saturate(12.5e6, MS / 10);
    assertThat(limit.bytes() / 12.5e6).isCloseTo(0.010, withinPercentage(15));
  }

  @Test
  void shouldNotTakeAnIdleWriterForASlowLink() {
    saturate(125e6, MS / 10);
    limit.onAccepted(FRAME_BYTES, nowNs);
    int before = limit.bytes();
    for (int second = 0; second < 10_000; second++) {
      limit.onAccepted(FRAME_BYTES, nowNs += 1000 * MS);
    }
    assertThat(limit.bytes()).isBetween(before, 2 * before);
  }

  @Test
  void shouldStayWithinItsBounds() {
    saturate(1e5, MS);
    assertThat(limit.bytes()).isEqualTo(UnsentLimit.MIN_BYTES);
    saturate(5e9, MS);
    assertThat(limit.bytes()).isEqualTo(CAPACITY_BYTES);
  }
}
