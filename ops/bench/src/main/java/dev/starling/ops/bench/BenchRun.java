package dev.starling.ops.bench;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Interleaving;
import dev.starling.ops.bench.comparison.Pace;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs benchmarks in sequence and writes their results. */
public final class BenchRun {
  private static final String TABLE = "bench.txt";
  private static final String CSV = "bench.csv";
  private static final String PLOT = "bench.svg";

  private BenchRun() {}

  /** Returns the available benchmarks, one per line. */
  public static String list() {
    return BenchCatalogue.all().stream()
        .map(each -> "%-16s %s%n".formatted(each.name(), each.title()))
        .collect(Collectors.joining());
  }

  /**
   * Runs the benchmarks, and rewrites the table, CSV and plot in {@code folder} after each
   * comparison.
   *
   * @param names the benchmarks to run; empty for those that run by default
   * @param cases only cases whose name contains this text are measured
   * @param rounds measurements per contender, not counting warm-up; empty for the default
   * @param seconds duration of one measurement; empty for the default
   * @param out receives the table incrementally
   * @throws IllegalArgumentException if a name is unknown, or no case matches
   */
  public static void run(
      List<String> names,
      String cases,
      Optional<Integer> rounds,
      Optional<Double> seconds,
      Path folder,
      PrintStream out)
      throws IOException {
    List<Benchmark> benchmarks = BenchCatalogue.named(names);
    Function<Benchmark, Pace> paces = benchmark -> benchmark.pace(rounds, seconds);
    List<String> known =
        benchmarks.stream()
            .flatMap(benchmark -> benchmark.comparisons(paces.apply(benchmark)).stream())
            .map(Comparison::name)
            .toList();
    if (known.stream().noneMatch(name -> name.contains(cases))) {
      throw new IllegalArgumentException(
          "--case \"" + cases + "\" matches none of: " + String.join("; ", known));
    }
    benchmarks.forEach(Benchmark::requireEnvironment);
    run(benchmarks, cases, paces, folder, out);
  }

  static List<ComparisonResult> run(
      List<Benchmark> benchmarks,
      String cases,
      Function<Benchmark, Pace> paces,
      Path folder,
      PrintStream out)
      throws IOException {
    Files.createDirectories(folder);
    BenchEnvironment machine = BenchEnvironment.here();
    StringBuilder table = new StringBuilder();
    StringBuilder csv = new StringBuilder(BenchTable.CSV_HEAD);
    List<ComparisonResult> results = new ArrayList<>();
    show(String.join("\n", machine.lines()) + "\n", table, out);
    String described = "";
    boolean isDrawable = true;
    for (Benchmark benchmark : benchmarks) {
      Pace pace = paces.apply(benchmark);
      if (!benchmark.describe(pace).equals(described)) {
        described = benchmark.describe(pace);
        show(described + "\n", table, out);
      }
      show("\n" + benchmark.name() + ": " + benchmark.title() + "\n", table, out);
      List<Comparison> comparisons = benchmark.comparisons(pace);
      for (int i = 0; i < comparisons.size(); i++) {
        Comparison comparison = comparisons.get(i);
        if (!comparison.name().contains(cases)) {
          continue;
        }
        ComparisonResult result =
            pace.small()
                ? Interleaving.run(benchmark.name(), comparison, pace)
                : ComparisonJvm.measure(benchmark.name(), comparison, i, pace);
        results.add(result);
        csv.append(BenchTable.csv(result, pace.rounds()));
        show(BenchTable.text(result), table, out);
        Files.writeString(folder.resolve(TABLE), table);
        Files.writeString(folder.resolve(CSV), csv);
        isDrawable = isDrawable && draw(machine, results, folder, out);
      }
    }
    return results;
  }

  /** Returns false, and says so, if this Java cannot draw. */
  private static boolean draw(
      BenchEnvironment machine, List<ComparisonResult> results, Path folder, PrintStream out)
      throws IOException {
    try {
      Files.writeString(folder.resolve(PLOT), BenchPlot.svg(machine, results));
      return true;
    } catch (RuntimeException | LinkageError | InternalError cannotDraw) {
      out.println(
          "no %s, because this Java cannot draw (%s): install fontconfig, HarfBuzz and a font"
              .formatted(PLOT, cannotDraw));
      return false;
    }
  }

  private static void show(String text, StringBuilder table, PrintStream out) {
    table.append(text);
    out.print(text);
    out.flush();
  }
}
