package dev.starling.gossiprate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkBudgetTest {
  private static final int[] WORDS = {1000, 100, 10};
  private static final double RATE = 10;

  private final LinkBudget budget = new LinkBudget(WORDS);

  /** Whole models have a load of 1 at 100,000 ns a word. */
  @ParameterizedTest
  @CsvSource({"0, 0", "80000, 0", "100000, 1", "1000000, 2", "100000000, 2"})
  void shouldSendTheMostThatFits(long nsPerWord, int choice) {
    send(LinkBudget.WINDOW, nsPerWord);
    assertThat(budget.choice()).isEqualTo(choice);
  }

  @Test
  void shouldTakeNoHiccupForASlowLink() {
    send(1, 100_000_000);
    send(LinkBudget.WINDOW, 0);
    assertThat(budget.choice()).isZero();
  }

  @Test
  void shouldSendWholeModelsAgainWhenTheLinkIsBack() {
    send(LinkBudget.WINDOW, 1_000_000);
    send(1000, 0);
    assertThat(budget.choice()).isZero();
  }

  @Test
  void shouldSlowUpdatesOnlyWhenNothingSmallerIsLeft() {
    send(LinkBudget.WINDOW, 100_000);
    assertThat(afterUpdates(100)).isZero();

    send(LinkBudget.WINDOW, 85_000_000);
    // Two pushes of 0.85 s for each update, at a load of 0.85; eight are free.
    assertThat(afterUpdates(100)).isEqualTo(92 * 2_000_000_000L);
  }

  private long afterUpdates(int updates) {
    long nowNs = 0;
    for (int i = 0; i < updates; i++) {
      nowNs = Math.max(nowNs, budget.onUpdate(2, nowNs));
    }
    return nowNs;
  }

  private void send(int pushes, long nsPerWord) {
    for (int i = 0; i < pushes; i++) {
      budget.onSent(WORDS[budget.choice()], nsPerWord * WORDS[budget.choice()], RATE, false);
    }
  }
}
