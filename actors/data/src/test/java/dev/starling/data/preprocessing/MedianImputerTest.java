package dev.starling.data.preprocessing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.NumberedColumns;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.random.RandomStream;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MedianImputerTest {
  private static final long SEED = 1;

  @Test
  void shouldFindTheMedianThatSortingGives() {
    DataSchema schema =
        new DataSchema(NumberedColumns.of(0, 1), new Target("y", List.of("a", "b"), Scale.NONE));
    RandomStream random = RandomStream.named(SEED, "values", 0);
    for (int rows = 1; rows <= 300; rows++) {
      float[] values = new float[rows];
      int distinct = 1 + random.nextInt(2 * rows);
      for (int i = 0; i < rows; i++) {
        values[i] = random.nextInt(5) == 0 ? Float.NaN : random.nextInt(distinct) - 3;
      }
      double[] sorted =
          IntStream.range(0, rows)
              .mapToDouble(i -> values[i])
              .filter(Double::isFinite)
              .sorted()
              .toArray();
      int count = sorted.length;

      assertThat(MedianImputer.fit(schema, List.of(values)).columns().get(0).imputedValue())
          .as("seed %d, %d rows", SEED, rows)
          .isEqualTo(count == 0 ? 0 : (sorted[(count - 1) / 2] + sorted[count / 2]) / 2);
    }
  }
}
