package dev.starling.federation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.starling.summary.SummaryJson;
import dev.starling.summary.TransportSummary;
import java.util.List;

/** Writes a site's {@code report.json} and the submitter's {@code sites.json}. Stateless. */
public final class SiteReportJson {
  private SiteReportJson() {}

  /**
   * Returns {@code report.json}.
   *
   * @param mixed the sites whose models were averaged into the final model
   */
  public static String ofSite(
      String runId,
      String submitter,
      List<String> mixed,
      SiteReport report,
      List<String> warnings) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("run", runId);
    json.put("submitter", submitter);
    mixed.forEach(json.putArray("mixed")::add);
    put(json, report);
    warnings.forEach(json.putArray("warnings")::add);
    return json.toPrettyString().replace(System.lineSeparator(), "\n") + "\n";
  }

  /** Returns {@code sites.json}; {@code mixed} is empty if the model was withheld. */
  public static String ofRun(
      String runId,
      List<String> mixed,
      List<SiteReport> reports,
      List<String> warnings,
      TransportSummary transport) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("run", runId);
    mixed.forEach(json.putArray("mixed")::add);
    ArrayNode sites = json.putArray("sites");
    reports.forEach(report -> put(sites.addObject(), report));
    ObjectNode all = json.putObject("all");
    TestScore together = TestScore.pooled(reports.stream().map(SiteReport::together).toList());
    all.put("aucRows", together.histogram().rows());
    put(all, "together", together);
    put(all, "alone", TestScore.pooled(reports.stream().map(SiteReport::alone).toList()));
    json.set("transport", SummaryJson.tree(transport));
    warnings.forEach(json.putArray("warnings")::add);
    return json.toPrettyString().replace(System.lineSeparator(), "\n") + "\n";
  }

  private static void put(ObjectNode json, SiteReport report) {
    json.put("site", report.site());
    if (report.trainRows() > 0) {
      json.put("trainRows", report.trainRows());
    }
    json.put("steps", report.steps()).put("dataChanged", report.isDataChanged());
    put(json, "together", report.together());
    put(json, "alone", report.alone());
    PrivacySpent spent = report.privacy();
    if (spent.isPrivate()) {
      ObjectNode privacy = json.putObject("privacy");
      privacy.put("epsilonSpent", spent.epsilon()).put("delta", spent.delta());
      if (spent.budget() > 0) {
        privacy.put("epsilonBudget", spent.budget());
      }
      privacy.put("steps", spent.steps()).put("samplingRate", spent.samplingRate());
      privacy.put("noiseMultiplier", spent.noiseMultiplier());
      privacy.put("noisyRowCount", spent.isRowCountNoisy());
    }
    if (!report.note().isEmpty()) {
      json.put("note", report.note());
    }
  }

  private static void put(ObjectNode parent, String key, TestScore score) {
    if (score.rows() > 0) {
      ObjectNode json = parent.putObject(key).put("rows", score.rows());
      put(json, "loss", score.loss());
      put(json, "accuracy", score.accuracy());
      put(json, "rocAuc", score.rocAuc());
      put(json, "rmse", score.rmse());
    }
  }

  private static void put(ObjectNode json, String key, double value) {
    if (Double.isFinite(value)) {
      json.put(key, value);
    }
  }
}
