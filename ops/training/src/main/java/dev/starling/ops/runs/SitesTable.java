package dev.starling.ops.runs;

import dev.starling.ops.text.FactTable;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Formats the scores of runs among sites as a terminal table. Stateless. */
public final class SitesTable {
  private record Metric(String title, String key, Function<Double, String> format) {}

  private record Row(String run, String scope, JsonNode scores) {
    /** Returns a score of the model {@code together} or {@code alone}; null if it is absent. */
    Double score(String model, String key) {
      JsonNode score = scores.path(model).path(key);
      return score.isNumber() ? score.asDouble() : null;
    }
  }

  private static final List<Metric> METRICS =
      List.of(
          new Metric("loss", "loss", NumberFormats::precise),
          new Metric("accuracy %", "accuracy", NumberFormats::percent),
          new Metric("AUC", "rocAuc", auc -> NumberFormats.fixed(auc, 3)),
          new Metric("RMSE", "rmse", NumberFormats::precise));

  private SitesTable() {}

  /** Returns a row per run, in the order of {@code names}. */
  public static String ofRuns(List<String> names, List<SitesSummary> runs) {
    return text(
        IntStream.range(0, runs.size()).mapToObj(i -> row(names.get(i), runs.get(i))).toList());
  }

  /** Returns the row of one run, and for the submitter also a row per site. */
  public static String ofRun(String name, SitesSummary run) {
    List<Row> rows = new ArrayList<>(List.of(row(name, run)));
    if (!run.json().has("site")) {
      for (JsonNode site : run.json().path("sites")) {
        rows.add(new Row("", "site " + site.path("site").asString(""), site));
      }
    }
    return text(rows);
  }

  private static Row row(String name, SitesSummary run) {
    return new Row(
        name, run.scope() + (run.hasModel() ? "" : " (no model released)"), run.scores());
  }

  private static String text(List<Row> rows) {
    FactTable<Row> table =
        new FactTable<>(rows)
            .words("run", Row::run)
            .words("scored at", Row::scope)
            .words("verdict", row -> row.scores().at("/verdict/outcome").stringValue(null))
            .figures("test rows", row -> NumberFormats.fixed(row.score("together", "rows"), 0));
    for (Metric metric : METRICS) {
      if (rows.stream().anyMatch(row -> row.score("together", metric.key()) != null)) {
        table.figures(
            metric.title(), row -> metric.format().apply(row.score("together", metric.key())));
        table.figures("local-only", row -> metric.format().apply(row.score("alone", metric.key())));
      }
    }
    return table.note("local-only: the same score of a model trained on one site's rows").text();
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
}
