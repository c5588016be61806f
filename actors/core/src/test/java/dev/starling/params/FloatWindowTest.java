package dev.starling.params;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class FloatWindowTest {
  @Test
  void shouldChangeOnlyItsOwnPartOfTheVector() {
    try (ParameterVector vector = ParameterVector.allocate(4)) {
      vector.fill(2);
      FloatWindow window = new FloatWindow().wrap(vector, 1, 2);

      window.multiplyBy(new float[] {3, 4, 5});

      assertThat(vector.toArray()).containsExactly(2, 6, 8, 2);
      assertThatThrownBy(() -> window.set(2, 0)).isInstanceOf(IndexOutOfBoundsException.class);
      assertThatThrownBy(() -> window.wrap(vector, 3, 2))
          .isInstanceOf(IndexOutOfBoundsException.class);
    }
  }

  @Test
  void shouldAddRowsInTheirOrder() {
    try (ParameterVector vector = ParameterVector.allocate(10)) {
      // In the first column, the 1 is lost in rounding, and the later terms are not.
      vector.copyFrom(new float[] {1e9f, 1, 1, 2, -1e9f, 3, 2, 4, 4, 5});
      float[] sums = {0, 100};

      new FloatWindow().wrap(vector, 0, 10).addRowsTo(sums);

      assertThat(sums).containsExactly(6, 115);
    }
  }
}
