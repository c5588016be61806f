package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

class AgeBucketsTest {
  @Test
  void shouldKeepAgesToAThirtySecond() {
    BucketAccumulator[] nodes = {
      new BucketAccumulator(AgeBuckets.COUNT), new BucketAccumulator(AgeBuckets.COUNT)
    };
    for (long us = 1; us <= 100_000; us++) {
      nodes[us < 30_000 ? 0 : 1].add(AgeBuckets.bucketOf(1000 * us), 1000 * us, 1);
    }
    BucketCounts ages = nodes[0].snapshot().plus(nodes[1].snapshot());
    assertThat(AgeBuckets.quantile(ages, 0.5)).isCloseTo(50e6, Percentage.withPercentage(4));
    assertThat(AgeBuckets.quantile(ages, 0.99)).isCloseTo(99e6, Percentage.withPercentage(4));
    assertThat(ages.total()).isEqualTo(100_000);
    assertThat(ages.max()).isEqualTo(100_000_000);
    double[] tenths = AgeBuckets.shares(ages, 1e7, 10);
    assertThat(Arrays.stream(tenths).sum()).isCloseTo(1, within(1e-9));
    for (double tenth : tenths) {
      assertThat(tenth).isCloseTo(0.1, within(0.004));
    }
  }
}
