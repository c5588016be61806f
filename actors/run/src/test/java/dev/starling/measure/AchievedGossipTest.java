package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class AchievedGossipTest {
  @Test
  void shouldNotLetOneStalledLearnerDecideThePrediction() {
    AchievedGossip all = predicting(3).plus(predicting(3)).plus(predicting(3)).plus(predicting(50));

    assertThat(all.predictedStaleness()).as("4/(1 + 1/50)").isCloseTo(3.92, within(0.01));
  }

  @Test
  void shouldAverageThePredictionsOverTime() {
    AchievedGossip window =
        AchievedGossip.NONE
            .plusLater(predicting(1))
            .plusLater(predicting(10))
            .plusLater(AchievedGossip.NONE)
            .plusLater(predicting(4));

    assertThat(window.predictedStaleness()).isCloseTo(5, within(1e-9));
    assertThat(window.rate()).isEqualTo(20);
  }

  private static AchievedGossip predicting(double staleness) {
    return new AchievedGossip(1, 1, 20, 1, 1 / staleness, AchievedGossip.NONE.anchors());
  }
}
