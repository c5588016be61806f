package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EarlyStoppingTest {
  @Test
  void shouldEndAfterSoManyEvaluationsWithoutALowerLoss() {
    EarlyStopping end = new EarlyStopping(new RunDescription.Limits(10, 0, 0, 2));

    assertThat(end.after(0.9, 1.0)).isEmpty();
    assertThat(end.after(0.9, 1.0)).isEmpty();
    assertThat(end.after(0.9, 0.9)).isEmpty();
    assertThat(end.after(0.9, 0.95)).isEmpty();
    assertThat(end.after(0.9, Double.NaN)).isEmpty();
    assertThat(end.after(0.9, 0.9)).contains(EarlyStopping.Cause.PATIENCE);
  }

  @Test
  void shouldEndWhenTheWorstLearnerIsAccurateEnough() {
    EarlyStopping end = new EarlyStopping(new RunDescription.Limits(10, 0, 0.8, 0));

    assertThat(end.after(0.79, 1)).isEmpty();
    assertThat(end.after(Double.NaN, 1)).isEmpty();
    assertThat(end.after(0.8, 1)).contains(EarlyStopping.Cause.ACCURACY);
  }

  @Test
  void shouldNeverEndWithoutALimit() {
    EarlyStopping end = new EarlyStopping(new RunDescription.Limits(10, 0, 0, 0));

    for (int i = 0; i < 100; i++) {
      assertThat(end.after(1, 1)).isEmpty();
    }
  }
}
