package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class RankingScoreTest {

  /**
   * The example in the documentation of scikit-learn's roc_auc_score and average_precision_score.
   */
  @Test
  void shouldMatchScikitLearn() {
    RankingScore score = RankingScore.of(new double[] {0.8, 0.35}, new double[] {0.1, 0.4});

    assertThat(score.rocAuc()).isEqualTo(0.75);
    assertThat(score.prAuc()).isCloseTo(5.0 / 6, within(1e-12));
  }

  @Test
  void shouldScoreAConstantPredictionLikeChance() {
    RankingScore score = RankingScore.of(new double[] {0.5, 0.5}, new double[] {0.5, 0.5, 0.5});

    assertThat(score).isEqualTo(new RankingScore(0.5, 0.4));
  }

  @Test
  void shouldBeUndefinedWithoutBothClassesOrForADivergedModel() {
    assertThat(RankingScore.of(new double[0], new double[] {0.5}).rocAuc()).isNaN();
    assertThat(RankingScore.of(new double[] {0.5}, new double[0]).prAuc()).isNaN();
    assertThat(RankingScore.of(new double[] {Double.NaN, 1}, new double[] {0}).rocAuc()).isNaN();
  }
}
