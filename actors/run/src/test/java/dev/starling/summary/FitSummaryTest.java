package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FitSummaryTest {
  @Test
  void shouldSpeakOfOverfittingOnlyWhereTheTestPartCanTell() {
    assertThat(new FitSummary("accuracy", 1, 0.8, 1000, null, null).isOverfitted()).isTrue();
    assertThat(new FitSummary("accuracy", 1, 0.8, 20, null, null).isOverfitted()).isFalse();
    assertThat(new FitSummary("accuracy", 0.91, 0.86, 100_000, null, null).isOverfitted())
        .isFalse();
  }
}
