package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.api.StarlingException;
import dev.starling.api.StarlingNode;
import dev.starling.api.TrainingData;
import dev.starling.api.TrainingPlan;
import org.junit.jupiter.api.Test;

/** A node without peers has nobody to hide its errors from. */
class EmbeddedNodeErrorTest {
  @Test
  void shouldShowTheWholeErrorOfAModelWhenTheNodeIsAlone() {
    TrainingPlan plan =
        TrainingPlan.of(TrainingData.read("digits"))
            .learners(1)
            .model("class:" + NodeErrorPrivacyTest.FailingModel.class.getName());

    try (StarlingNode node = StarlingNode.start()) {
      assertThatThrownBy(() -> node.train(plan).await())
          .isInstanceOf(StarlingException.class)
          .hasMessageContaining("IllegalStateException: Zq7model");
    }
  }
}
