package dev.starling.learning.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.learning.external.TensorLayout.Tensor;
import java.util.List;
import org.junit.jupiter.api.Test;

class TensorLayoutTest {
  private static final Tensor WEIGHT = new Tensor("weight", List.of(3L, 6L), "float32");
  private static final Tensor SCALAR = new Tensor("scale", List.of(), "float32");

  @Test
  void shouldStartEachTensorOnACacheLine() {
    Tensor empty = new Tensor("empty", List.of(4L, 0L), "");

    assertThat(new TensorLayout(List.of(WEIGHT, empty, SCALAR), List.of()).offsets())
        .containsExactly(0, 32, 32, 48);
    assertThat(TensorLayout.ofVector(4_096).shape().blocks()).isOne();
    assertThat(TensorLayout.ofVector(4_097).shape().blocks()).isEqualTo(2);
  }

  @Test
  void shouldNameTheFirstTensorThatDiffers() {
    TensorLayout own = new TensorLayout(List.of(WEIGHT), List.of(SCALAR));
    TensorLayout shorter = new TensorLayout(List.of(WEIGHT), List.of());

    assertThat(own.firstDifference(own.description())).isEmpty();
    assertThat(own.firstDifference(shorter.description()))
        .contains("tensor 1 is 'scale [] float32 (frozen)' here and missing there");
    assertThat(own.hash()).isNotEqualTo(shorter.hash());
  }

  @Test
  void shouldRefuseMoreParametersThanOneMappingHolds() {
    long largest = TensorLayout.ofVector(TensorLayout.MAX_PARAMETERS).shape().blocks();
    assertThat(largest * SharedModel.BLOCK_LENGTH * Float.BYTES).isLessThan(Integer.MAX_VALUE);

    Tensor overflowing = new Tensor("huge", List.of(1L << 32, 1L << 32), "");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new TensorLayout(List.of(overflowing), List.of()))
        .withMessageContaining("the limit is 536,000,000");
  }
}
