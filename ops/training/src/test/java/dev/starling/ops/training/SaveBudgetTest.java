package dev.starling.ops.training;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SaveBudgetTest {
  private static final long MILLISECOND = 1_000_000;
  private static final long SECOND = 1000 * MILLISECOND;

  /** Every other save takes half as long again. */
  @ParameterizedTest
  @CsvSource({"13000, 1, 60", "13000, 400, 60", "11000000, 200, 240", "11000000, 2500, 240"})
  void shouldSaveSoonAndNeverHaveSpentOverTwoPercent(
      long parameters, long saveMs, long firstSeconds) {
    SaveBudget budget = new SaveBudget();
    budget.expect(parameters * Float.BYTES);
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
      assertThat(saves > 0 || nowNs < firstSeconds * SECOND).isTrue();
    }
    assertThat(saves).isBetween(10, 360);
  }
}
