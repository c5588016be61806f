package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.Test;

class DelayToleranceTest {
  private final CountersManager counters =
      new CountersManager(
          new UnsafeBuffer(ByteBuffer.allocateDirect(4096)),
          new UnsafeBuffer(ByteBuffer.allocateDirect(1024)));
  private final DelayTolerance tolerance = new DelayTolerance();

  @Test
  void shouldFollowTheLeastTolerantClientWhileAllRenewTheirValues() {
    assertThat(refreshed()).isZero();
    AtomicCounter first = counters.newCounter("first", DelayTolerance.TYPE_ID);
    AtomicCounter second = counters.newCounter("second", DelayTolerance.TYPE_ID);
    first.set(7);
    second.set(5);
    assertThat(refreshed()).isEqualTo(5);

    first.set(7);
    assertThat(refreshed()).isZero();

    second.close();
    first.set(7);
    assertThat(refreshed()).isEqualTo(7);
  }

  private long refreshed() {
    tolerance.refresh(counters);
    return tolerance.getAsLong();
  }
}
