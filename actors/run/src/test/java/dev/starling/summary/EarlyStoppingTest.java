package dev.starling.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.model.Criterion;
import dev.starling.run.RunDescription;
import dev.starling.run.ScoreTarget;
import org.junit.jupiter.api.Test;

class EarlyStoppingTest {
  @Test
  void shouldEndAfterSoManyEvaluationsWithoutALowerLoss() {
    EarlyStopping end =
        new EarlyStopping(
            new RunDescription.Limits(10, 0, ScoreTarget.NONE, 2, false, false, Criterion.LOSS));

    assertThat(end.after(0.9, 1.0)).isEmpty();
    assertThat(end.after(0.9, 1.0)).isEmpty();
    assertThat(end.after(0.9, 0.9)).isEmpty();
    assertThat(end.after(0.9, 0.95)).isEmpty();
    assertThat(end.after(0.9, Double.NaN)).isEmpty();
    assertThat(end.after(0.9, 0.9)).contains(RunEnd.PATIENCE);
  }

  @Test
  void shouldEndWhenTheWorstLearnerIsAccurateEnough() {
    EarlyStopping end =
        new EarlyStopping(
            new RunDescription.Limits(
                10, 0, new ScoreTarget(Criterion.ACCURACY, 0.8), 0, false, false, Criterion.LOSS));

    assertThat(end.after(0.79, 1)).isEmpty();
    assertThat(end.after(Double.NaN, 1)).isEmpty();
    assertThat(end.after(0.8, 1)).contains(RunEnd.ACCURACY);
  }

  @Test
  void shouldNeverEndWithoutALimit() {
    EarlyStopping end = new EarlyStopping(RunDescription.Limits.of(10, 0));

    for (int i = 0; i < 100; i++) {
      assertThat(end.after(1, 1)).isEmpty();
    }
  }
}
