package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrainedRowsTest {
  private static DataSet rows(IntStream numbers) {
    int[] all = numbers.toArray();
    float[] features = new float[all.length];
    for (int row = 0; row < all.length; row++) {
      features[row] = all[row];
    }
    return new DataSet("rows", 1, 0, features, new float[all.length]);
  }

  private static DataSet rows(int from, int to) {
    return rows(IntStream.range(from, to));
  }

  @Test
  void shouldEstimateTheOverlapWithMoreRowsThanItHolds() {
    byte[] stored = TrainedRows.of(rows(0, 100_000), rows(-100, 0)).toBytes();
    assertThat(
            TrainedRows.parse(stored)
                .orElseThrow()
                .unseenOf(rows(97_000, 107_000))
                .orElseThrow()
                .size())
        .isCloseTo(7_000, within(5));
    // The smallest 32,768 hashes, which is all that release 0.7 stored.
    TrainedRows trained =
        TrainedRows.parse(Arrays.copyOf(stored, 8 + 4 * 32_768))
            .orElseThrow()
            .plus(TrainedRows.of(rows(-50, -20), rows(-9, 0)));
    assertThat(trained.shareOf(rows(97_000, 107_000))).isCloseTo(0.3, within(0.03));
    assertThat(trained.shareOf(rows(100_000, 110_000))).isZero();
    for (float number : trained.unseenOf(rows(97_000, 107_000)).orElseThrow().storedRows()) {
      assertThat(number).isGreaterThanOrEqualTo(100_000);
    }
  }

  @Test
  void shouldRememberTheRowsOfEarlierModels() {
    TrainedRows both =
        TrainedRows.of(rows(0, 50), rows(-9, 0)).plus(TrainedRows.of(rows(50, 100), rows(-9, 0)));
    assertThat(both.shareOf(rows(0, 200))).isEqualTo(0.5);
    assertThat(both.unseenOf(rows(0, 100))).isEmpty();
  }

  @Test
  void shouldIgnoreRowsThatAreEqualByChance() {
    DataSet few = rows(IntStream.range(0, 500).map(row -> row % 10));
    assertThat(TrainedRows.of(few, few).shareOf(few)).isZero();
  }

  @Test
  void shouldTakeADamagedFileForNoRecord() {
    assertThat(TrainedRows.parse(new byte[3])).isEmpty();
    assertThat(TrainedRows.parse(new byte[12])).isEmpty();
  }
}
