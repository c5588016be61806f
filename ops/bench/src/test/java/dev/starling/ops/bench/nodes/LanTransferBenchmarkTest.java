package dev.starling.ops.bench.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Interleaving;
import dev.starling.ops.bench.comparison.Pace;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LanTransferBenchmarkTest {
  private final LanTransferBenchmark benchmark = new LanTransferBenchmark();

  @Test
  @Tag("long")
  void shouldMoveModelsOverADelayedAndLossyLink() {
    try {
      benchmark.requireEnvironment();
    } catch (UncheckedIOException missing) {
      abort(missing.getMessage());
    }
    Pace pace = new Pace(1, 0, 2, true);

    ComparisonResult result =
        Interleaving.run(benchmark.name(), benchmark.comparisons(pace).get(0), pace);

    assertThat(result.lines())
        .hasSize(2)
        .allSatisfy(line -> assertThat(line.figure().median()).isPositive())
        .allSatisfy(line -> assertThat(line.note()).contains("CPU seconds per GB"));
    // No frame arrives sooner than half the round trip of 20 ms, however fast the machine is.
    String medianAgeMs = result.lines().get(0).note().replaceAll(".*median (\\S+) ms.*", "$1");
    assertThat(Double.parseDouble(medianAgeMs)).isGreaterThanOrEqualTo(10);
  }
}
