package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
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
    AtomicCounter first = counters.newCounter("first", CounterType.TOLERATED_DELAY.id());
    AtomicCounter second = counters.newCounter("second", CounterType.TOLERATED_DELAY.id());
    first.set(7);
    second.set(5);
    assertThat(refreshed()).isEqualTo(5);

    first.set(7);
    assertThat(refreshed()).isZero();

    second.close();
    first.set(7);
    assertThat(refreshed()).isEqualTo(7);
  }

  @Test
  void shouldNeitherReadNorClearTheCountersOfOtherTypes() {
    List<AtomicCounter> others =
        EnumSet.complementOf(EnumSet.of(CounterType.TOLERATED_DELAY)).stream()
            .map(type -> counters.newCounter(type.name(), type.id()))
            .toList();
    others.forEach(counter -> counter.set(3));
    counters.newCounter("client", CounterType.TOLERATED_DELAY.id()).set(7);

    assertThat(refreshed()).isEqualTo(7);
    assertThat(others).hasSize(3).allMatch(counter -> counter.get() == 3);
    assertThat(CounterType.values()).extracting(CounterType::id).doesNotHaveDuplicates();
  }

  private long refreshed() {
    tolerance.refresh(counters);
    return tolerance.getAsLong();
  }
}
