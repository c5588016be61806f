package dev.starling.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.messages.ModelPart;
import org.junit.jupiter.api.Test;

class ModelPartsTest {
  private static final ModelPart FIRST = new ModelPart(0, 0, new float[ModelPart.MAX_PARAMETERS]);

  @Test
  void shouldJoinAModelThatEndsWithAFullPart() {
    assertThat(
            ClusterClient.joinParts(
                from -> from == 0 ? FIRST : new ModelPart(0, from, new float[0])))
        .hasSize(ModelPart.MAX_PARAMETERS);
  }

  @Test
  void shouldJoinThePartsInOrder() {
    float[] theta =
        ClusterClient.joinParts(
            from -> from == 0 ? FIRST : new ModelPart(0, from, new float[] {1, 2}));

    assertThat(theta).hasSize(ModelPart.MAX_PARAMETERS + 2).endsWith(0f, 1f, 2f);
  }

  @Test
  void shouldReturnNoTruncatedModelIfTheNodeLosesItBetweenTwoParts() {
    assertThat(ClusterClient.joinParts(from -> from == 0 ? FIRST : ModelPart.none(0))).isEmpty();
  }
}
