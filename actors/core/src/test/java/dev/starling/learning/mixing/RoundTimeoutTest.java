package dev.starling.learning.mixing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RoundTimeoutTest {
  private static final long SHORTEST_MS = 50;

  private final RoundTimeout patience = new RoundTimeout(TimeUnit.SECONDS.toNanos(2));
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
      patience.ease();
      assertThat(timeoutMs()).isEqualTo(SHORTEST_MS);
    }
  }

  @Test
  void shouldLearnThatALinkIsSlowFromWhatComesTwice() {
    waitInVain(3);
    patience.ease();
    patience.hearAgain();
    assertThat(timeoutMs()).isEqualTo(8 * SHORTEST_MS);
    patience.ease();
    // A copy that the network made says nothing of the link.
    patience.hearAgain();
    assertThat(timeoutMs()).isEqualTo(7 * SHORTEST_MS);
  }

  private void waitInVain(int times) {
    for (int time = 0; time < times; time++) {
      assertThat(patience.endsWait(nowNs + TimeUnit.MILLISECONDS.toNanos(timeoutMs()) - 1))
          .isFalse();
      nowNs = patience.nextNs(nowNs);
      assertThat(patience.endsWait(nowNs)).isTrue();
    }
  }

  private long timeoutMs() {
    return TimeUnit.NANOSECONDS.toMillis(patience.nextNs(0));
  }
}
