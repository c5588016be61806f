package dev.starling.ops.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.Samples;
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
    assertMeasuresEveryContender("growth");
  }

  @ParameterizedTest
  @MethodSource("names")
  @Tag("long")
  void shouldMeasureEveryContenderOfEachBenchmark(String name) throws IOException {
    assertMeasuresEveryContender(name);
  }

  private void assertMeasuresEveryContender(String name) throws IOException {
    ByteArrayOutputStream shown = new ByteArrayOutputStream();

    List<ComparisonResult> results =
        BenchRun.run(
            BenchCatalogue.named(List.of(name)),
            "",
            benchmark -> new Pace(1, 0, 0.01, true),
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

  @Test
  void shouldDrawEachContenderAndEscapeTheNameOfTheMachine() {
    Comparison comparison = new Comparison("pushes alone", "pushes/s", List::of, "");
    ComparisonResult.Line line =
        new ComparisonResult.Line("bare loop, n = 4", Samples.of(900), Samples.of(1), "");
    List<ComparisonResult> results =
        List.of(new ComparisonResult("growth", comparison, List.of(line)));

    assertThat(BenchPlot.svg(new BenchEnvironment("<cpu>", "", "", "", ""), results))
        .contains("&lt;cpu&gt;", "bare loop, n = 4");
  }

  @Test
  void shouldNameTheBenchmarksWhenThereIsNoneOfAName() {
    assertThatThrownBy(() -> BenchCatalogue.named(List.of("versions")))
        .hasMessageContaining("versions")
        .hasMessageContaining("growth");
  }

  @Test
  void shouldNameTheCasesWhenNoneMatches() {
    assertThatThrownBy(() ->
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
