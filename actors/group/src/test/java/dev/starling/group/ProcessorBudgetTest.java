package dev.starling.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessorBudgetTest {
  private static final long MS = 1_000_000;

  private final ProcessorBudget budget = new ProcessorBudget();

  @ParameterizedTest(name = "pieces of {0} ms")
  @ValueSource(longs = {1, 30, 700})
  void shouldAdmitATenthOfTheTimeWhateverThePiecesOfWork(long pieceMs) {
    int elapsedMs = 1_000_000;
    double spentMs = 0;
    for (int ms = 0; ms < elapsedMs; ms++) {
      budget.onElapsed(MS);
      if (budget.hasCredit()) {
        budget.charge(pieceMs * MS);
        spentMs += (double) pieceMs;
      }
    }

    assertThat(spentMs / elapsedMs).isCloseTo(0.1, within(0.001));
  }

  @Test
  void shouldForgiveASuspensionAfterTenSeconds() {
    budget.charge(3_600_000 * MS);
    budget.onElapsed(9_900 * MS);
    assertThat(budget.hasCredit()).isFalse();

    budget.onElapsed(200 * MS);
    assertThat(budget.hasCredit()).isTrue();
  }

  @Test
  void shouldSaveTheShareOfOneSecondAtMost() {
    budget.onElapsed(3_600_000 * MS);

    budget.charge(99 * MS);
    assertThat(budget.hasCredit()).isTrue();
    budget.charge(2 * MS);
    assertThat(budget.hasCredit()).isFalse();
  }
}
