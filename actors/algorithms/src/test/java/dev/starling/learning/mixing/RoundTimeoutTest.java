package dev.starling.learning.mixing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RoundTimeoutTest {
  private static final long SHORTEST_MS = 50;

  private final RoundTimeout timeout =
      RoundTimeout.fixed(RoundTimeout.INITIAL_NS, TimeUnit.SECONDS.toNanos(2));
  private long nowNs;

  @Test
  void shouldWaitTwiceAsLongEachTimeInOneExchange() {
    assertThat(timeoutMs()).isEqualTo(SHORTEST_MS);
    waitInVain(3);
    assertThat(timeoutMs()).isEqualTo(8 * SHORTEST_MS);
    waitInVain(9);
    assertThat(timeoutMs()).isEqualTo(2_000);
  }

  @Test
  void shouldBeAsQuickAsEverAfterALoss() {
    for (int exchange = 0; exchange < 20; exchange++) {
      waitInVain(2);
      timeout.decay();
      assertThat(timeoutMs()).isEqualTo(SHORTEST_MS);
    }
  }

  @Test
  void shouldLearnThatALinkIsSlowFromWhatComesTwice() {
    waitInVain(3);
    timeout.decay();
    timeout.onDuplicate();
    assertThat(timeoutMs()).isEqualTo(8 * SHORTEST_MS);
    timeout.decay();
    // A copy that the network made says nothing of the link.
    timeout.onDuplicate();
    assertThat(timeoutMs()).isEqualTo(7 * SHORTEST_MS);
  }

  @Test
  void shouldFollowTheFormulaOfRfc6298() {
    RoundTimeout measured = RoundTimeout.measured(1_000_000_000);
    measured.sample(80_000_000);
    measured.decay();
    assertThat(measured.nextNs(0)).as("80 + 4·40 ms").isEqualTo(240_000_000);

    measured.sample(160_000_000);
    measured.decay();
    assertThat(measured.nextNs(0)).as("90 + 4·50 ms").isEqualTo(290_000_000);
  }

  @Test
  void shouldBackOffFromAMeasuredTimeoutAfterItsLinearRetries() {
    RoundTimeout measured = RoundTimeout.measured(1_000_000_000);
    measured.sample(1_000);
    measured.onProgress(0);
    for (int retry = 0; retry <= RoundTimeout.LINEAR_RETRIES; retry++) {
      assertThat(measured.nextNs(0)).isEqualTo(RoundTripEstimator.MIN_NS);
      assertThat(measured.endsWait(measured.deadlineNs())).isTrue();
    }

    assertThat(measured.nextNs(0)).isEqualTo(2 * RoundTripEstimator.MIN_NS);
  }

  private void waitInVain(int times) {
    for (int time = 0; time < times; time++) {
      assertThat(timeout.endsWait(nowNs + TimeUnit.MILLISECONDS.toNanos(timeoutMs()) - 1))
          .isFalse();
      nowNs = timeout.nextNs(nowNs);
      assertThat(timeout.endsWait(nowNs)).isTrue();
    }
  }

  private long timeoutMs() {
    return TimeUnit.NANOSECONDS.toMillis(timeout.nextNs(0));
  }
}
