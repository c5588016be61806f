package dev.starling.ops.training;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SaveBudgetTest {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1000 * MILLISECOND;

  /** Every other save takes half as long again. */
  @ParameterizedTest
  @ValueSource(longs = {1, 90, 400, 1000})
  void shouldSaveWithinAMinuteAndNeverHaveSpentOverTwoPercent(long saveMs) {
    SaveBudget budget = new SaveBudget();
    long spentNs = 0;
    int saves = 0;
    for (long nowNs = 0; nowNs < 3600 * SECOND; nowNs += 100 * MILLISECOND) {
      if (budget.isDue(nowNs)) {
        long costNs = saveMs * MILLISECOND * (2 + saves++ % 2) / 2;
        budget.onSaved(nowNs, nowNs + costNs);
        nowNs += costNs;
        spentNs += costNs;
      }
      assertThat(50 * spentNs).isLessThanOrEqualTo(nowNs);
      assertThat(saves > 0 || nowNs < 60 * SECOND).isTrue();
    }
    assertThat(saves).isBetween(25, 360);
  }
}
