package dev.starling.learning.mixing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RoundPatienceTest {
  private static final long SHORTEST_MS = 50;

  private final RoundPatience patience = new RoundPatience(TimeUnit.SECONDS.toNanos(2));
  private long nowNs;

  @Test
  void shouldWaitTwiceAsLongEachTimeInOneExchange() {
    assertThat(patienceMs()).isEqualTo(SHORTEST_MS);
    waitInVain(3);
    assertThat(patienceMs()).isEqualTo(8 * SHORTEST_MS);
    waitInVain(9);
    assertThat(patienceMs()).isEqualTo(2_000);
  }

  @Test
  void shouldBeAsQuickAsEverAfterALoss() {
    for (int exchange = 0; exchange < 20; exchange++) {
      waitInVain(2);
      patience.ease();
      assertThat(patienceMs()).isEqualTo(SHORTEST_MS);
    }
  }

  @Test
  void shouldLearnThatALinkIsSlowFromWhatComesTwice() {
    waitInVain(3);
    patience.ease();
    patience.hearAgain();
    assertThat(patienceMs()).isEqualTo(8 * SHORTEST_MS);
    patience.ease();
    // A copy that the network made says nothing of the link.
    patience.hearAgain();
    assertThat(patienceMs()).isEqualTo(7 * SHORTEST_MS);
  }

  private void waitInVain(int times) {
    for (int time = 0; time < times; time++) {
      assertThat(patience.endsWait(nowNs + TimeUnit.MILLISECONDS.toNanos(patienceMs()) - 1))
          .isFalse();
      nowNs = patience.nextNs(nowNs);
      assertThat(patience.endsWait(nowNs)).isTrue();
    }
  }

  private long patienceMs() {
    return TimeUnit.NANOSECONDS.toMillis(patience.nextNs(0));
  }
}
