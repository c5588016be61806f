package dev.starling.ops.bench.lan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Interleaving;
import dev.starling.ops.bench.comparison.Pace;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lives in this module because the benchmark starts the command line. */
class LanBenchmarkTest {
  private static final double LIMIT_SECONDS = 60;

  @Test
  @Tag("long")
  void shouldBringEveryContenderToALowAccuracy() {
    assumeTrue(isPermitted(), "needs root and iproute2");
    Pace pace = new Pace(1, 0, LIMIT_SECONDS, true);

    ComparisonResult result =
        Interleaving.run("lan", new LanBenchmark().comparisons(pace).get(0), pace);

    assertThat(result.lines())
        .hasSize(TorchLanTrainer.isInstalled() ? 6 : 2)
        .allSatisfy(
            line -> assertThat(line.figure().median()).isStrictlyBetween(0.0, LIMIT_SECONDS))
        .filteredOn(line -> !line.contender().equals("one learner"))
        .allSatisfy(line -> assertThat(line.note()).endsWith(" MB").doesNotContain(" 0.0 MB"));
  }

  /** Returns whether this process may create network namespaces. */
  private static boolean isPermitted() {
    try {
      new ShapedLan(1, 1).close();
      return true;
    } catch (UncheckedIOException refused) {
      return false;
    }
  }
}
