package dev.starling.ops.predict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import dev.starling.data.SparseRows;
import dev.starling.data.Target;
import dev.starling.model.Models;
import dev.starling.random.RandomStream;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class PermutationImportanceTest {
  private static final int ROWS = 2_000;
  private static final long SEED = 11;

  @Test
  void shouldMatchTheExpectedIncreaseOfALinearModel() {
    // For y = Σ wᵢ·xᵢ with independent standard normal x, a shuffle adds E[(wᵢ·(x − x′))²]/2 = wᵢ².
    ColumnImportances measured = measure(SEED);

    assertThat(measured.columns())
        .extracting(ColumnImportances.Column::name)
        .containsExactly("x 3", "x 1", "x 2");
    assertThat(measured.columns().get(0).mean()).as("seed %d", SEED).isCloseTo(4, within(0.4));
    assertThat(measured.columns().get(1).mean()).as("seed %d", SEED).isCloseTo(1, within(0.1));
    assertThat(measured.columns().get(0).std()).isBetween(1e-3, 0.3);
    assertThat(measured.columns().get(2).mean()).isZero();
  }

  @Test
  void shouldDependOnlyOnTheSeed() {
    assertThat(measure(SEED)).isEqualTo(measure(SEED)).isNotEqualTo(measure(SEED + 1));
  }

  @Test
  void shouldUseOnlyAsManyThreadsAsCopiesOfTheRowsFitInHalfOfTheFreeHeap() {
    // A copy of either takes 16 bytes.
    DataSet dense = new DataSet("dense", 2, 0, new float[4], new float[2]);
    SparseRows entries =
        new SparseRows(9, new int[] {0, 1, 2}, new int[] {0, 8}, new float[] {1, 2});

    for (DataSet rows : List.of(dense, new DataSet("sparse", 0, entries, new float[2]))) {
      assertThat(PermutationImportance.threadsThatFit(8, rows, 0)).isEqualTo(1);
      assertThat(PermutationImportance.threadsThatFit(8, rows, 95)).isEqualTo(2);
      assertThat(PermutationImportance.threadsThatFit(8, rows, 96)).isEqualTo(3);
      assertThat(PermutationImportance.threadsThatFit(8, rows, 1000)).isEqualTo(4);
      assertThat(PermutationImportance.threadsThatFit(2, rows, 1000)).isEqualTo(2);
    }
  }

  @Test
  void shouldMoveACategoryAndAMissingValueToTheirNewRows() {
    RowLayout layout = new RowLayout(4, new int[] {0, 1, 4});
    BitSet imputed = new BitSet();
    imputed.set(0);
    DataSet rows =
        new DataSet("rows", layout, 0, new float[] {5, 1, 6, 3}, new float[2]).withMissing(imputed);
    int[] swap = {1, 0};

    DataSet categories = ColumnShuffle.apply(rows, 1, 4, swap);
    DataSet numbers = ColumnShuffle.apply(rows, 0, 1, swap);

    assertThat(categories.featureArray()).containsExactly(5, 0, 0, 1, 6, 1, 0, 0);
    assertThat(categories.numbers(0)).containsExactly(Float.NaN, 6);
    assertThat(numbers.numbers(0)).containsExactly(6, Float.NaN);
    assertThat(rows.storedRows()).containsExactly(5, 1, 6, 3);
  }

  @Test
  void shouldMoveAllFeaturesOfAColumnTogetherInDenseAndSparseRows() {
    DataSet dense = new DataSet("dense", 4, 0, new float[] {1, 2, 0, 3, 0, 0, 4, 5}, new float[2]);
    SparseRows entries =
        new SparseRows(
            4, new int[] {0, 3, 5}, new int[] {0, 1, 3, 2, 3}, new float[] {1, 2, 3, 4, 5});
    float[] expected = {1, 0, 4, 3, 0, 2, 0, 5};

    for (DataSet rows : List.of(dense, new DataSet("sparse", 0, entries, new float[2]))) {
      DataSet shuffled = ColumnShuffle.apply(rows, 1, 3, new int[] {1, 0});
      for (int i = 0; i < expected.length; i++) {
        assertThat(shuffled.feature(i / 4, i % 4)).as(rows.name()).isEqualTo(expected[i]);
      }
    }
  }

  private static ColumnImportances measure(long seed) {
    RandomStream random = RandomStream.named(SEED, "rows", 0);
    float[] features = new float[3 * ROWS];
    float[] targets = new float[ROWS];
    for (int i = 0; i < features.length; i++) {
      features[i] = (float) random.nextGaussian();
    }
    for (int row = 0; row < ROWS; row++) {
      targets[row] = features[3 * row] + 2 * features[3 * row + 2];
    }
    try (PermutationImportance importance =
        new PermutationImportance(
            Models.parse("linear"),
            new float[] {1, 0, 2, 0},
            DataSchema.ofNumbers("x", 3, Scale.NONE, Target.unnamed(0)),
            new DataSet("rows", 3, 0, features, targets),
            seed)) {
      return importance.measure();
    }
  }
}
