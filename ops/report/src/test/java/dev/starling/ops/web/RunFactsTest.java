package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.settings.Anneal;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunFactsTest {
  @Test
  void shouldMeasureProgressAgainstTheEndOfTheAnneal() {
    RunFacts open = new RunFacts("run", 1, List.of(), 0, false, 0, null);
    MetricsRow row =
        MetricsRow.at(1, 300)
            .with(MetricsColumn.UPDATES_MIN, 300)
            .with(MetricsColumn.UPDATES_MAX, 300);

    assertThat(open.shareDone(row, Anneal.NONE)).isZero();
    assertThat(open.shareDone(row, new Anneal(300, 400))).isEqualTo(0.75);
  }
}
