package dev.starling.ops.bench;

import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.ComparisonResult;
import dev.starling.ops.bench.comparison.Samples;
import java.util.Locale;

/** Formats results as text and CSV. Stateless. */
final class BenchTable {
  /** The last two columns are always empty, and remain for programs that read them. */
  private static final String CSV_HEAD =
      "benchmark,case,contender,unit,min,median,max,ratioMin,ratioMedian,ratioMax,rounds,target,"
          + "reached\n";

  private BenchTable() {}

  /** Formats one comparison: its name, one line per contender, and Starling's bottleneck. */
  static String text(ComparisonResult result) {
    Comparison comparison = result.comparison();
    StringBuilder text = new StringBuilder();
    text.append(String.format("%s (%s)%n", comparison.name(), comparison.unit()));
    boolean isFirst = true;
    for (ComparisonResult.Line line : result.lines()) {
      text.append(
          String.format(
              Locale.ROOT,
              "  %-26s %-30s %s",
              line.contender(),
              line.figure().text(),
              isFirst ? "" : "starling / this " + line.ratio().text()));
      isFirst = false;
      text.setLength(text.toString().stripTrailing().length());
      text.append(System.lineSeparator());
      if (!line.note().isEmpty()) {
        text.append(String.format("    %s%n", line.note()));
      }
    }
    return text.append(String.format("  limited by %s%n", comparison.limit())).toString();
  }

  static String csvHead() {
    return CSV_HEAD;
  }

  static String csv(ComparisonResult result, int rounds) {
    StringBuilder csv = new StringBuilder();
    for (ComparisonResult.Line line : result.lines()) {
      csv.append(result.benchmark())
          .append(',')
          .append(quoted(result.comparison().name()))
          .append(',')
          .append(quoted(line.contender()))
          .append(',')
          .append(quoted(result.comparison().unit()))
          .append(numbers(line.figure()))
          .append(numbers(line.ratio()))
          .append(',')
          .append(rounds)
          .append(",,\n");
    }
    return csv.toString();
  }

  private static String numbers(Samples samples) {
    return String.format(
        Locale.ROOT, ",%.6g,%.6g,%.6g", samples.min(), samples.median(), samples.max());
  }

  private static String quoted(String text) {
    return '"' + text.replace("\"", "\"\"") + '"';
  }
}
