package dev.starling.ops.bench.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.ByteBuffer;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameMeterTest {
  private static final int BYTES = 16;
  private static final long AGE_NS = 25_000_000;

  private final CachedNanoClock clock = new CachedNanoClock();
  private final UnsafeBuffer frame = new UnsafeBuffer(ByteBuffer.allocateDirect(BYTES));

  @ParameterizedTest
  @ValueSource(longs = {0, -1, 123_456_789_012_345_678L, Long.MAX_VALUE})
  void shouldTimeAFrameFromTheSenderToTheReceiverWhateverTheClocksOrigin(long writtenNs) {
    FrameMeter receiver = new FrameMeter(clock, true);
    clock.update(writtenNs);
    new FrameMeter(clock, true).onWritten(frame.addressOffset(), BYTES);
    clock.update(writtenNs + AGE_NS);

    receiver.onMixed(frame.addressOffset(), BYTES);

    for (int offset = 0; offset < BYTES; offset += Float.BYTES) {
      assertThat(frame.getFloat(offset)).isBetween(0f, 1f);
    }
    assertThat(receiver.takeAgesNs().getMaxValue()).isCloseTo(AGE_NS, withinPercentage(0.1));
    assertThat(receiver.takeAgesNs().getTotalCount()).isZero();
  }

  @Test
  void shouldOnlyCountAFrameThatIsTooShortOrNotTimed() {
    clock.update(-1);
    FrameMeter timing = new FrameMeter(clock, true);
    FrameMeter counting = new FrameMeter(clock, false);

    timing.onWritten(frame.addressOffset(), Long.BYTES);
    timing.onMixed(frame.addressOffset(), Long.BYTES);
    counting.onWritten(frame.addressOffset(), BYTES);
    counting.onMixed(frame.addressOffset(), BYTES);

    assertThat(frame.getLong(0)).isZero();
    assertThat(timing.mixedBytes()).isEqualTo(Long.BYTES);
    assertThat(counting.mixedBytes()).isEqualTo(BYTES);
    assertThat(timing.takeAgesNs().getTotalCount()).isZero();
    assertThat(counting.takeAgesNs().getTotalCount()).isZero();
  }
}
