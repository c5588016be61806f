package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offers a checkpoint every 10 s of an hour, from the end of the first minute. */
class CheckpointBudgetTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long MILLISECOND_NS = 1_000_000;

  @ParameterizedTest
  @CsvSource({"1, 5, 355", "200, 700, 55", "50, 1000, 45"})
  void shouldSaveAsOftenAsTwoPercentOfTheTimeAllow(long copyMs, long writeMs, int leastSaves) {
    CheckpointBudget budget = new CheckpointBudget();
    int saves = 0;
    for (long nowNs = 60 * SECOND_NS; nowNs <= 3_600 * SECOND_NS; nowNs += 10 * SECOND_NS) {
      if (budget.allowsAnother(nowNs, saves == 0 ? 0 : writeMs * MILLISECOND_NS)) {
        budget.charge(copyMs * MILLISECOND_NS);
        saves++;
      }
      assertThat(saves * (copyMs + writeMs) * MILLISECOND_NS).isLessThanOrEqualTo(nowNs / 50);
    }
    assertThat(saves).isGreaterThanOrEqualTo(leastSaves);
  }
}
