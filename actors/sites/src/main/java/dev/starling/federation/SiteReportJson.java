package dev.starling.federation;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes a site's {@code report.json} and the submitter's {@code sites.json}. Stateless. */
public final class SiteReportJson {
  private SiteReportJson() {}

  /**
   * Returns {@code report.json}.
   *
   * @param mixed the sites whose models were averaged into the final model
   * @param withheld why the submitter gets no model; empty if it gets one
   * @param sites every site that took part, this one included
   */
  public static String ofSite(
      String runId,
      String submitter,
      List<String> mixed,
      String withheld,
      SiteReport report,
      List<Participation> sites,
      List<String> warnings) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("run", runId);
    json.put("submitter", submitter);
    mixed.forEach(json.putArray("mixed")::add);
    if (!withheld.isEmpty()) {
      json.put("withheld", withheld);
    }
    put(json, report);
    ArrayNode array = json.putArray("sites");
    sites.forEach(site -> put(array.addObject(), site));
    warnings.forEach(json.putArray("warnings")::add);
    return text(json);
  }

  /**
   * One entry of {@code sites.json}.
   *
   * @param report empty if the site has sent none
   * @param part empty if the site has not trained
   * @param statedRows the training rows in the run's request, which stand in for a missing report;
   *     0 if unknown
   */
  public record Entry(
      String site,
      Optional<SiteReport> report,
      Optional<Participation> part,
      SiteFault fault,
      int statedRows) {
    /** Creates the entry of a site that was only asked for scores. */
    public Entry(String site, Optional<SiteReport> report, SiteFault fault) {
      this(site, report, Optional.empty(), fault, 0);
    }
  }

  /**
   * The evidence for the submitter's model.
   *
   * @param modelSha256 empty without a model
   * @param heldBy the participants that have sent that model
   * @param unverified one line for each check that the run did not allow
   */
  public record Provenance(String modelSha256, List<String> heldBy, List<String> unverified) {
    public static final Provenance NONE = new Provenance("", List.of(), List.of());
  }

  /**
   * Returns {@code sites.json}.
   *
   * @param mixed empty if the model was withheld
   * @param observer the site whose view the absences are; empty if there is none
   */
  public static String ofRun(
      String runId,
      List<String> mixed,
      Provenance provenance,
      List<Entry> entries,
      String observer,
      List<String> warnings) {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("run", runId);
    mixed.forEach(json.putArray("mixed")::add);
    if (!provenance.modelSha256().isEmpty()) {
      json.put("modelSha256", provenance.modelSha256());
      provenance.heldBy().forEach(json.putArray("heldBy")::add);
      provenance.unverified().forEach(json.putArray("unverified")::add);
    }
    ArrayNode sites = json.putArray("sites");
    for (Entry entry : entries) {
      ObjectNode site = sites.addObject().put("site", entry.site());
      entry.report().ifPresent(report -> put(site, report));
      if (entry.report().isEmpty() && entry.part().isPresent()) {
        if (entry.statedRows() > 0) {
          site.put("trainRows", entry.statedRows());
        }
        site.put("dataChanged", false);
      }
      entry.part().ifPresent(part -> put(site, part));
      if (!entry.fault().isNone()) {
        site.putObject("fault").put("kind", entry.fault().kind()).put("text", entry.fault().text());
      }
    }
    if (!observer.isEmpty()) {
      json.put("absencesSeenBy", observer);
    }
    List<SiteReport> reports = entries.stream().flatMap(entry -> entry.report().stream()).toList();
    ObjectNode all = json.putObject("all");
    TestScore together = TestScore.pooled(reports.stream().map(SiteReport::together).toList());
    all.put("aucRows", together.histogram().rows());
    put(all, "together", together);
    put(all, "alone", TestScore.pooled(reports.stream().map(SiteReport::alone).toList()));
    warnings.forEach(json.putArray("warnings")::add);
    return text(json);
  }

  private static String text(ObjectNode json) {
    return json.toPrettyString().replace(System.lineSeparator(), "\n") + "\n";
  }

  private static void put(ObjectNode json, Participation part) {
    SiteProgress progress = part.progress();
    json.put("site", part.site()).put("steps", progress.steps());
    json.putObject("exchanges")
        .put("sent", progress.pushesSent())
        .put("mixed", progress.pushesMixed())
        .put("bytesSent", progress.bytesSent())
        .put("bits", progress.bits());
    json.put("waitedSeconds", TimeUnit.NANOSECONDS.toMillis(progress.waitedNs()) / 1e3);
    ArrayNode absences = json.putArray("absences");
    for (Participation.Absence absence : part.absences()) {
      absences
          .addObject()
          .put("from", Instant.ofEpochMilli(absence.fromMs()).toString())
          .put("to", Instant.ofEpochMilli(absence.toMs()).toString())
          .put("returned", absence.hasReturned());
    }
  }

  private static void put(ObjectNode json, SiteReport report) {
    json.put("site", report.site());
    if (report.trainRows() > 0) {
      json.put("trainRows", report.trainRows());
    }
    json.put("steps", report.steps()).put("dataChanged", report.isDataChanged());
    if (!report.modelSha256().isEmpty()) {
      json.put("modelSha256", report.modelSha256());
    }
    put(json, "together", report.together());
    put(json, "alone", report.alone());
    PrivacySpent spent = report.privacy();
    report.benefit().forEach(benefit -> put(json, benefit, spent.isPrivate()));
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

  private static void put(ObjectNode json, Benefit benefit, boolean isPrivateRun) {
    put(json, "start", benefit.start());
    put(json, benefit.verdict(), "the shared model");
    if (!benefit.choice().isEmpty()) {
      ObjectNode personal = json.putObject("personal").put("model", benefit.choice());
      put(personal, "scores", benefit.personal());
      put(personal, benefit.personalVerdict(), "the personal model");
      if (isPrivateRun) {
        personal.put("note", Benefit.NOT_PRIVATE);
      }
    }
  }

  private static void put(ObjectNode parent, Verdict verdict, String model) {
    if (verdict.isPresent()) {
      ObjectNode json = parent.putObject("verdict").put("outcome", verdict.outcome().label());
      json.put("text", verdict.text(model)).put("rows", verdict.rows());
      json.put("set", verdict.isOnTestRows() ? "test" : "validation");
      put(json, "gain", verdict.gain());
      put(json, "gainLow", verdict.gain() - verdict.margin());
      put(json, "gainHigh", verdict.gain() + verdict.margin());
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
