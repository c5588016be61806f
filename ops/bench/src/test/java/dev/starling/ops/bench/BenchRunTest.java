package dev.starling.ops.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.Samples;
import dev.starling.ops.report.Chart;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BenchRunTest {
  @TempDir Path folder;

  static List<String> names() {
    return BenchCatalogue.named(List.of()).stream().map(Benchmark::name).toList();
  }

  @Test
  void shouldMeasureEveryContenderOfABenchmark() throws IOException {
    assertMeasuresEveryContender("version-engine");
  }

  @ParameterizedTest
  @MethodSource("names")
  @Tag("system")
  void shouldMeasureEveryContenderOfEachBenchmark(String name) throws IOException {
    assertMeasuresEveryContender(name);
  }

  private void assertMeasuresEveryContender(String name) throws IOException {
    ByteArrayOutputStream shown = new ByteArrayOutputStream();

    List<ComparisonResult> results =
        BenchRun.run(
            BenchCatalogue.named(List.of(name)),
            "",
            benchmark -> Pace.SMOKE,
            folder,
            new PrintStream(shown, true, StandardCharsets.UTF_8));

    assertThat(results).isNotEmpty();
    assertThat(results)
        .flatExtracting(ComparisonResult::lines)
        .allSatisfy(line -> assertThat(line.figure().median()).isNotNegative().isFinite());
    String table = Files.readString(folder.resolve("bench.txt"));
    assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo(table);
    assertThat(table).contains("machine ", "java ", "blas ", "commit ", name, "starling");
    long lines = results.stream().mapToLong(result -> result.lines().size()).sum();
    assertThat(Files.readAllLines(folder.resolve("bench.csv")))
        .hasSize(1 + (int) lines)
        .allSatisfy(line -> assertThat(line).contains(","));
    assertThat(Files.readString(folder.resolve("bench.svg"))).startsWith("<svg").contains(name);
  }

  // 4 and 16 learners: 1 + 1/2 + 1/3 and 1 + … + 1/15.
  @Test
  void shouldDrawWhatAnUpdateCostsOverTheNumberOfLearnersBesideTheLaw() throws IOException {
    Comparison comparison =
        new Comparison("λ = r·H(n−1), ratios of n = 16", "updates/s", List::of, "");
    Samples one = Samples.of(1);
    List<ComparisonResult.Line> lines =
        List.of(
            new ComparisonResult.Line("n = 16", Samples.of(100), one, ""),
            new ComparisonResult.Line("n = 4", Samples.of(300), one, ""),
            new ComparisonResult.Line("bare loop, n = 4", Samples.of(900), one, ""));

    List<ComparisonResult> results = List.of(new ComparisonResult("growth", comparison, lines));

    List<Chart.Series> curves = BenchPlot.growth(results).orElseThrow().allSeries();

    assertThat(curves)
        .extracting(Chart.Series::name)
        .containsExactly("λ = r·H(n−1)", "H(n−1), the law");
    assertThat(curves.get(0).xs()).containsExactly(4, 16);
    assertThat(curves.get(0).ys()).containsExactly(new double[] {1, 3}, within(1e-9));
    assertThat(curves.get(1).ys()).containsExactly(new double[] {1, 3.318 / 1.833}, within(1e-3));
    assertThat(BenchPlot.svg(new BenchEnvironment("<cpu>", "", "", "", ""), results))
        .contains("&lt;cpu&gt;", "bare loop, n = 4", "H(n−1), the law");
  }

  @Test
  void shouldNameTheBenchmarksWhenThereIsNoneOfAName() {
    assertThatThrownBy(() -> BenchCatalogue.named(List.of("versions")))
        .hasMessageContaining("versions")
        .hasMessageContaining("version-engine");
  }

  @Test
  void shouldNameTheCasesWhenNoneMatches() {
    assertThatThrownBy(
            () ->
                BenchRun.run(
                    List.of("lan"),
                    "50 Mbit/s",
                    Optional.empty(),
                    Optional.empty(),
                    folder,
                    System.out))
        .hasMessageContaining("--case \"50 Mbit/s\"")
        .hasMessageContaining("100 Mbit/s, IID");
  }

  @Test
  void shouldListEachBenchmarkOnALine() {
    assertThat(BenchRun.list().lines()).hasSize(BenchCatalogue.all().size());
  }
}
