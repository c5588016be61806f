package dev.starling.cluster.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EvaluationBudgetTest {
  private static final long MS = 1_000_000;
  private static final long START_NS = -7_000 * MS;
  private static final long REPORT_NS = 250 * MS;

  private final EvaluationBudget budget = new EvaluationBudget(START_NS);

  @Test
  void shouldEvaluateAgainOnceTheColdFirstEvaluationIsPaidFor() {
    budget.onEvaluated(100 * MS);
    assertThat(budget.allows(START_NS + 1_999 * MS)).isFalse();
    assertThat(budget.allows(START_NS + 2_000 * MS)).isTrue();
  }

  @Test
  void shouldAllowAQuickEvaluationWithEveryReport() {
    for (int report = 1; report <= 100; report++) {
      assertThat(budget.allows(START_NS + report * REPORT_NS)).isTrue();
      budget.onEvaluated(report * 12L * MS);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {14, 60, 3_000})
  void shouldSpendATwentiethAndNoMoreOnSlowEvaluations(long costMs) {
    long runNs = 3_600_000 * MS;
    budget.onEvaluated(costMs * MS);
    long spentNs = 2 * costMs * MS;
    budget.onEvaluated(spentNs);
    for (long elapsedNs = spentNs; elapsedNs < runNs; elapsedNs += REPORT_NS) {
      if (budget.allows(START_NS + elapsedNs)) {
        spentNs += costMs * MS;
        elapsedNs += costMs * MS;
        budget.onEvaluated(spentNs);
        assertThat(20 * spentNs).isLessThanOrEqualTo(elapsedNs);
      }
    }
    assertThat(21 * spentNs).isGreaterThan(runNs);
  }
}
