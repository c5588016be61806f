package dev.starling.ops.bench.lan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Interleaving;
import dev.starling.ops.bench.comparison.Pace;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lives in this module because the benchmark starts the command line. */
class LanBenchmarkTest {
  private static final double LIMIT_SECONDS = 60;

  @Test
  @Tag("system")
  @Tag("concurrent")
  void shouldBringStarlingAndDdpToALowAccuracy() {
    assertReachLowAccuracy(name -> name.equals(Contender.STARLING) || name.equals("DDP"), 2, 1);
  }

  @Test
  @Tag("long")
  void shouldBringEveryContenderToALowAccuracy() {
    assertReachLowAccuracy(name -> true, 6, 2);
  }

  private static void assertReachLowAccuracy(
      Predicate<String> isChosen, int linesWithTorch, int linesWithout) {
    assumeTrue(isPermitted(), "needs root and iproute2");
    Pace pace = new Pace(1, 0, LIMIT_SECONDS, true);
    Comparison all = new LanBenchmark().comparisons(pace).get(0);
    // A contender starts its processes only when it is measured.
    Supplier<List<Contender>> chosen =
        () -> all.contenders().get().stream().filter(each -> isChosen.test(each.name())).toList();

    ComparisonResult result =
        Interleaving.run("lan", new Comparison(all.name(), all.unit(), chosen, all.limit()), pace);

    assertThat(result.lines())
        .hasSize(TorchLanTrainer.isInstalled() ? linesWithTorch : linesWithout)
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
