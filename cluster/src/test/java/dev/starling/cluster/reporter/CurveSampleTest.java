package dev.starling.cluster.reporter;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CurveSampleTest {
  private static final long MS = 1_000_000;

  private final CurveSample sample = new CurveSample(1000, 0);

  @Test
  void shouldKeepAllRowsOfAQuickModel() {
    sample.expect(0);
    sample.onEvaluated(20 * MS, 250 * MS);
    assertThat(sample.rows()).isEqualTo(1000);
  }

  @Test
  void shouldKeepItsRowsWhileTheirCostVariesALittle() {
    sample.expect(1.5 * MS);
    assertThat(sample.rows()).isEqualTo(250);
    sample.onEvaluated(300 * MS, 0);
    sample.onEvaluated(450 * MS, 0);
    assertThat(sample.rows()).isEqualTo(250);
  }

  @Test
  void shouldLeaveAModelThatIsTooSlowForAnySampleToTheBudget() {
    sample.expect(50.0 * MS);
    assertThat(sample.rows()).isEqualTo(100);
    assertThat(sample.isOverdue(3_600_000 * MS)).isFalse();
  }

  @Test
  void shouldNeverAskForMoreRowsThanThereAre() {
    CurveSample small = new CurveSample(7, 0);
    small.expect(500.0 * MS);
    assertThat(small.rows()).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 0.6, 1.4, 4.5})
  void shouldKeepScoresRecentAndWithinTheBudgetDespiteAColdStart(double msPerRow) {
    EvaluationBudget budget = new EvaluationBudget(0);
    sample.expect(msPerRow * MS);
    long runNs = 600_000 * MS;
    long spentNs = 0;
    long lastNs = 0;
    for (long nowNs = 250 * MS; nowNs < runNs; nowNs += 1000 * MS) {
      if (budget.allows(nowNs) || sample.isOverdue(nowNs)) {
        long costNs = Math.round((spentNs == 0 ? 1.1 : 1) * msPerRow * MS * sample.rows());
        spentNs += costNs;
        nowNs += costNs;
        sample.onEvaluated(budget.onEvaluated(spentNs), nowNs);
        assertThat(nowNs - lastNs).isLessThan(12_000 * MS);
        lastNs = nowNs;
      }
    }
    assertThat(20 * spentNs).isLessThanOrEqualTo(runNs);
  }
}
