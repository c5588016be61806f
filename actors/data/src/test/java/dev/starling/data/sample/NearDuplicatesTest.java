package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NearDuplicatesTest {
  @ParameterizedTest(name = "count and seed {0}")
  @ValueSource(ints = {1, 2, 101, 500})
  void shouldSelectTheSmallestDistancesAsASortWould(int count) {
    double[] values = new SplittableRandom(count).ints(500, 0, 200).asDoubleStream().toArray();

    assertThat(NearDuplicates.smallest(values.length, i -> values[i], count))
        .isEqualTo(Arrays.stream(values).sorted().limit(count).toArray());
  }
}
