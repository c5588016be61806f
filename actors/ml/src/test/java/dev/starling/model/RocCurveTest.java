package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class RocCurveTest {

  /**
   * The example in the documentation of scikit-learn's roc_auc_score and average_precision_score.
   */
  @Test
  void shouldMatchScikitLearn() {
    RocCurve score = curve(new double[] {0.8, 0.35}, new double[] {0.1, 0.4});

    assertThat(score.rocAuc()).isEqualTo(0.75);
    assertThat(score.prAuc()).isCloseTo(5.0 / 6, within(1e-12));
  }

  @Test
  void shouldScoreAConstantPredictionLikeChance() {
    RocCurve score = curve(new double[] {0.5, 0.5}, new double[] {0.5, 0.5, 0.5});

    assertThat(score.rocAuc()).isEqualTo(0.5);
    assertThat(score.prAuc()).isEqualTo(0.4);
  }

  @Test
  void shouldBeUndefinedWithoutBothClassesOrForADivergedModel() {
    assertThat(curve(new double[0], new double[] {0.5}).rocAuc()).isNaN();
    assertThat(curve(new double[] {0.5}, new double[0]).prAuc()).isNaN();
    assertThat(curve(new double[] {Double.NaN, 1}, new double[] {0}).rocAuc()).isNaN();
  }

  @Test
  void shouldRankNegativeScoresAndTieBothZeros() {
    assertThat(curve(new double[] {-1, 2}, new double[] {-3, -2}).rocAuc()).isEqualTo(1);
    assertThat(curve(new double[] {0.0}, new double[] {-0.0}).rocAuc()).isEqualTo(0.5);
  }

  private static RocCurve curve(double[] positives, double[] negatives) {
    return RocCurve.of(
        positives.length + negatives.length,
        row -> row < positives.length ? positives[row] : negatives[row - positives.length],
        row -> row < positives.length,
        row -> 1);
  }
}
