package dev.starling.data.table.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.HeapFullException;
import dev.starling.data.ShareableText;
import dev.starling.data.preprocessing.CategoryIndex;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("CountingLimitTest, seed " + CountingLimitTest.SEED)
class CountingLimitTest {
  static final long SEED = 3;
  private static final int ROWS = 100_000;

  /** Allows 2.8 MB, or about 25,000 values. */
  private static final long HEAP_BYTES = 4_000_000;

  private final Random random = new Random(SEED);
  private final CategoryIndex values = new CategoryIndex(TableSurvey.MAX_COUNTED);

  private void count(IntUnaryOperator valueOfRow, long expectedRows, long heapBytes) {
    CountingLimit limit = new CountingLimit("f", any -> TableSurvey.MAX_COUNTED, heapBytes);
    for (int row = 1; row <= ROWS; row++) {
      values.add("k" + valueOfRow.applyAsInt(row), row);
      if (row % 1_000 == 0) {
        limit.require(List.of(values), row, expectedRows, () -> List.of("secret"));
      }
    }
  }

  @Test
  void shouldRefuseAtHalfTheLimitIfTheRestCannotFit() {
    assertThatThrownBy(() -> count(row -> random.nextInt(50_000), ROWS, HEAP_BYTES))
        .isInstanceOf(HeapFullException.class)
        .hasMessageContaining("more than the 2 MB that the Java heap allows")
        .hasMessageEndingWith("or use --without on the columns with most values: secret")
        .satisfies(
            full -> assertThat(ShareableText.of(full).orElseThrow()).doesNotContain("secret"));
    assertThat(values.bytes(0)).isLessThan(HEAP_BYTES / 2);
  }

  @Test
  void shouldPassRandomValuesThatEndJustBelowTheLimit() {
    assertThatCode(() -> count(row -> random.nextInt(21_000), ROWS, HEAP_BYTES))
        .doesNotThrowAnyException();
    assertThat(values.bytes(0)).isGreaterThan(HEAP_BYTES / 2);
  }

  @Test
  void shouldPassValuesThatRepeatOnlyAfterAllHaveOccurred() {
    assertThatCode(() -> count(row -> row % 21_000, ROWS, HEAP_BYTES)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100, 21_000})
  void shouldPassASortedTableWithStrayRepeats(int maxDistance) {
    IntUnaryOperator valueOfRow =
        row ->
            (row - (random.nextInt(50) == 0 ? 1 + random.nextInt(Math.min(row, maxDistance)) : 0))
                % 21_000;
    assertThatCode(() -> count(valueOfRow, ROWS, HEAP_BYTES)).doesNotThrowAnyException();
  }

  @Test
  void shouldRefuseIdentifiersAtTheLimitWithoutTheNumberOfRows() {
    assertThatThrownBy(() -> count(row -> row, 0, HEAP_BYTES))
        .isInstanceOf(HeapFullException.class);
    assertThat(values.bytes(0)).isBetween(HEAP_BYTES / 10 * 7, HEAP_BYTES);
  }

  @Test
  void shouldFollowTheHeap() {
    assertThatCode(() -> count(row -> random.nextInt(50_000), ROWS, 2 * HEAP_BYTES))
        .doesNotThrowAnyException();
  }
}
