package dev.starling.ops.runs;

import com.fasterxml.jackson.databind.JsonNode;
import dev.starling.ops.terminal.AlignedTable;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the scores of runs among sites as a terminal table. Stateless. */
public final class SitesTable {
  private record Metric(String title, String key, Function<Double, String> format) {
    String of(JsonNode score) {
      return score.path(key).isNumber()
          ? format.apply(score.path(key).asDouble())
          : NumberFormats.ABSENT;
    }
  }

  private record Row(String run, String scope, JsonNode scores) {}

  private static final List<Metric> METRICS =
      List.of(
          new Metric("loss", "loss", NumberFormats::precise),
          new Metric("accuracy %", "accuracy", NumberFormats::percent),
          new Metric("AUC", "rocAuc", auc -> NumberFormats.fixed(auc, 3)),
          new Metric("RMSE", "rmse", NumberFormats::precise));

  private SitesTable() {}

  /** Returns a row per run, in the order of {@code names}. */
  public static String ofRuns(List<String> names, List<SitesSummary> runs) {
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < runs.size(); i++) {
      rows.add(row(names.get(i), runs.get(i)));
    }
    return text(rows);
  }

  /** Returns the row of one run, and for the submitter also a row per site. */
  public static String ofRun(String name, SitesSummary run) {
    List<Row> rows = new ArrayList<>(List.of(row(name, run)));
    if (!run.json().has("site")) {
      for (JsonNode site : run.json().path("sites")) {
        rows.add(new Row("", "site " + plain(site.path("site").asText()), site));
      }
    }
    return text(rows);
  }

  private static Row row(String name, SitesSummary run) {
    return new Row(
        name, run.scope() + (run.hasModel() ? "" : " (no model released)"), run.scores());
  }

  private static String text(List<Row> rows) {
    List<Metric> metrics =
        METRICS.stream()
            .filter(
                metric ->
                    rows.stream().anyMatch(row -> row.scores().path("together").has(metric.key())))
            .toList();
    AlignedTable table = new AlignedTable(Set.of(0, 1, 2));
    table.add(
        Stream.concat(
                Stream.of("run", "scored at", "verdict", "test rows"),
                metrics.stream().flatMap(metric -> Stream.of(metric.title(), "local-only")))
            .toList());
    for (Row row : rows) {
      JsonNode together = row.scores().path("together");
      JsonNode alone = row.scores().path("alone");
      table.add(
          Stream.concat(
                  Stream.of(
                      row.run(),
                      row.scope(),
                      plain(row.scores().at("/verdict/outcome").asText(NumberFormats.ABSENT)),
                      together.has("rows")
                          ? NumberFormats.count(together.path("rows").asLong())
                          : NumberFormats.ABSENT),
                  metrics.stream()
                      .flatMap(metric -> Stream.of(metric.of(together), metric.of(alone))))
              .toList());
    }
    return table.text() + "local-only: the same score of a model trained on one site's rows\n";
  }

  /** Returns the accuracy, or else the RMSE. */
  static String result(SitesSummary run) {
    JsonNode score = run.scores().path("together");
    if (!run.hasModel()) {
      return "no model released";
    }
    if (score.has("accuracy")) {
      return NumberFormats.share(score.path("accuracy").asDouble());
    }
    return score.has("rmse")
        ? "RMSE " + NumberFormats.precise(score.path("rmse").asDouble())
        : NumberFormats.ABSENT;
  }

  /** Returns another party's text without control characters. */
  static String plain(String text) {
    return text.replaceAll("\\p{Cntrl}", "?");
  }
}
