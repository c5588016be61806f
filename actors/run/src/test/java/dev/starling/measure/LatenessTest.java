package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class LatenessTest {
  @Test
  void shouldGiveThePercentilesOfOneHistogramOfAllEvents() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      Histogram all = histogram();
      Lateness merged = Lateness.NONE;
      for (int nodes = 1 + random.nextInt(4); nodes > 0; nodes--) {
        Histogram node = histogram();
        int mostNs = 1 << (10 + random.nextInt(20));
        random.ints(1 + random.nextInt(500), 1_000, mostNs).forEach(node::recordValue);
        all.add(node);
        merged = merged.plus(Lateness.of(node));
      }
      assertThat(List.of(merged.p50Ns(), merged.p99Ns(), merged.maxNs()))
          .as("seed %d", seed)
          .containsExactly(
              all.getValueAtPercentile(50), all.getValueAtPercentile(99), all.getMaxValue());
    }
  }

  @Test
  void shouldBeZeroWithoutEvents() {
    Lateness none = Lateness.of(histogram());
    assertThat(List.of(none.p50Ns(), none.p99Ns(), none.maxNs())).containsOnly(0L);
  }

  private static Histogram histogram() {
    return new Histogram(1_000, 60_000_000_000L, 2);
  }
}
