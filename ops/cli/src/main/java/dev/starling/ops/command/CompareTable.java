package dev.starling.ops.command;

import dev.starling.ops.terminal.AlignedTable;
import dev.starling.summary.AccuracySummary;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.RunSummary;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats run summaries as a terminal table with one row per run. Stateless. */
final class CompareTable {
  private static final List<Column> COLUMNS =
      List.of(
          new Column(
              "time", summary -> summary.run().host().equals("virtual") ? "virtual" : "real"),
          new Column("learners", summary -> NumberFormats.count(summary.run().learners())),
          new Column("seconds", summary -> NumberFormats.fixed(summary.run().seconds(), 1)),
          new Column("updates", summary -> NumberFormats.count(summary.run().updatesPerLearner())),
          new Column("worst %", summary -> share(summary, accuracy -> accuracy.spread().min())),
          new Column("median %", summary -> share(summary, AccuracySummary::median)),
          new Column(
              "loss",
              summary ->
                  summary.loss() == null ? "" : NumberFormats.compact(summary.loss().median())),
          new Column(
              "consensus",
              summary -> summary.consensus() == null ? "" : number(summary.consensus().rms())),
          new Column(
              "staleness",
              summary ->
                  summary.staleness() == null || summary.staleness().mean() == null
                      ? ""
                      : NumberFormats.fixed(summary.staleness().mean(), 3)),
          new Column(
              "law",
              summary ->
                  summary.staleness() == null || summary.staleness().law() == null
                      ? ""
                      : NumberFormats.fixed(summary.staleness().law(), 3)),
          new Column(
              "λ", summary -> summary.gossip() == null ? "" : number(summary.gossip().rate())),
          new Column(
              "moved",
              summary ->
                  summary.gossip() == null ? "" : NumberFormats.bytes(summary.gossip().bytes())),
          new Column("end", summary -> summary.run().exit()));

  private CompareTable() {}

  /**
   * Returns the table as newline-terminated lines. A missing value is shown as a dash.
   *
   * @param names the run names, in the order of {@code summaries}
   */
  static String of(List<String> names, List<RunSummary> summaries) {
    AlignedTable table = new AlignedTable(Set.of(0));
    table.add(Stream.concat(Stream.of("run"), COLUMNS.stream().map(Column::name)).toList());
    for (int i = 0; i < summaries.size(); i++) {
      RunSummary summary = summaries.get(i);
      Stream<String> figures = COLUMNS.stream().map(column -> column.cell(summary));
      table.add(Stream.concat(Stream.of(names.get(i)), figures).toList());
    }
    return table.text();
  }

  private static String share(RunSummary summary, Function<AccuracySummary, Double> part) {
    return summary.accuracy() == null ? "" : NumberFormats.percent(part.apply(summary.accuracy()));
  }

  private static String number(Double value) {
    return value == null ? "" : NumberFormats.compact(value);
  }

  private record Column(String name, Function<RunSummary, String> figure) {
    private String cell(RunSummary summary) {
      String text = figure.apply(summary);
      return text.isEmpty() ? NumberFormats.ABSENT : text;
    }
  }
}
