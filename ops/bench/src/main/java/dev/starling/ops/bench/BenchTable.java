package dev.starling.ops.bench;

import dev.starling.data.text.CommaLine;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Formats results as text and CSV. Stateless. */
final class BenchTable {
  static final String CSV_HEAD =
      "benchmark,case,contender,unit,min,median,max,ratioMin,ratioMedian,ratioMax,rounds\n";

  private BenchTable() {}

  /** Formats one comparison: its name, one line per contender, and Starling's bottleneck. */
  static String text(ComparisonResult result) {
    Comparison comparison = result.comparison();
    StringBuilder text = new StringBuilder();
    text.append(String.format("%s (%s)%n", comparison.name(), comparison.unit()));
    for (ComparisonResult.Line line : result.lines()) {
      String ratio =
          line.equals(result.lines().get(0)) ? "" : "starling / this " + line.ratio().text();
      String row = "  %-26s %-30s %s".formatted(line.contender(), line.figure().text(), ratio);
      text.append(row.stripTrailing()).append(System.lineSeparator());
      if (!line.note().isEmpty()) {
        text.append(String.format("    %s%n", line.note()));
      }
    }
    return text.append(String.format("  limited by %s%n", comparison.limit())).toString();
  }

  static String csv(ComparisonResult result, int rounds) {
    StringBuilder text = new StringBuilder();
    for (ComparisonResult.Line line : result.lines()) {
      List<String> cells =
          new ArrayList<>(
              List.of(
                  result.benchmark(),
                  result.comparison().name(),
                  line.contender(),
                  result.comparison().unit()));
      cells.addAll(numbers(line.figure()));
      cells.addAll(numbers(line.ratio()));
      cells.add(Integer.toString(rounds));
      text.append(CommaLine.of(cells)).append('\n');
    }
    return text.toString();
  }

  private static List<String> numbers(Samples samples) {
    return Stream.of(samples.min(), samples.median(), samples.max())
        .map(value -> String.format(Locale.ROOT, "%.6g", value))
        .toList();
  }
}
