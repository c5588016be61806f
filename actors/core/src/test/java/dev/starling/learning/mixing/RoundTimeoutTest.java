package dev.starling.learning.mixing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RoundTimeoutTest {
  private static final long SHORTEST_MS = 50;

  private final RoundTimeout timeout = new RoundTimeout(TimeUnit.SECONDS.toNanos(2));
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
      timeout.ease();
      assertThat(timeoutMs()).isEqualTo(SHORTEST_MS);
    }
  }

  @Test
  void shouldLearnThatALinkIsSlowFromWhatComesTwice() {
    waitInVain(3);
    timeout.ease();
    timeout.hearAgain();
    assertThat(timeoutMs()).isEqualTo(8 * SHORTEST_MS);
    timeout.ease();
    // A copy that the network made says nothing of the link.
    timeout.hearAgain();
    assertThat(timeoutMs()).isEqualTo(7 * SHORTEST_MS);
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
