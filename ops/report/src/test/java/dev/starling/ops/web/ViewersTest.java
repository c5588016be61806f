package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ViewersTest {
  private final AtomicLong nowNs = new AtomicLong();
  private final Viewers viewers = new Viewers(nowNs::get);

  @Test
  void shouldNotWaitForABrowserThatSleeps() {
    try (Viewers.Viewer viewer = viewers.add()) {
      nowNs.addAndGet(TimeUnit.MINUTES.toNanos(1));
      assertThat(viewers.isAnyAwake()).as("nothing was sent").isTrue();

      viewer.beginToSend();
      assertThat(viewers.isAnyAwake()).isTrue();
      nowNs.addAndGet(TimeUnit.SECONDS.toNanos(Viewers.TIMEOUT_SECONDS));
      assertThat(viewers.isAnyAwake()).isFalse();
      assertThat(viewers.count()).isEqualTo(1);

      viewer.endSending();
      assertThat(viewers.isAnyAwake()).as("it has woken").isTrue();
    }
    assertThat(viewers.count()).isZero();
  }
}
