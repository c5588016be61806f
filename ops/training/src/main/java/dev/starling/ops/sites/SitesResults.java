package dev.starling.ops.sites;

import dev.starling.data.DataSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.federation.Participation;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.keys.Keys;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.process.Versions;
import dev.starling.ops.results.ModelFiles;
import dev.starling.policy.RunKeys;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.site.Answer;
import dev.starling.summary.RunEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Turns the last answers of a run's sites into the submitter's run directory and summary. */
final class SitesResults {
  /** Pushes per site after which models agree, unless their rows keep them apart. */
  private static final int PUSHES_TO_AGREE = 20;

  private final String runId;
  private final SortedMap<String, SitesFollower.Latest> sites;
  private final SitesOutput output;
  private final SortedMap<String, Answer.Outcome> outcomes = new TreeMap<>();

  SitesResults(String runId, SortedMap<String, SitesFollower.Latest> sites, SitesOutput output) {
    this.runId = runId;
    this.sites = sites;
    this.output = output;
    sites.forEach(
        (name, latest) -> {
          if (latest.answer() instanceof Answer.Outcome outcome) {
            outcomes.put(name, outcome);
          }
        });
  }

  /** Returns whether any site has said that it knows the run. */
  boolean isKnown() {
    return sites.values().stream().anyMatch(latest -> !latest.view().isEmpty());
  }

  /** Returns the error of a run that no site has spoken of. */
  RunFailedException unknown() {
    return new RunFailedException(
        SitesText.plain("no site has sent results of run " + runId + ": " + reasons()), null);
  }

  /**
   * Writes and prints the results.
   *
   * @throws RunFailedException afterwards, if the submitter has got no model
   */
  void write(RunDirectory directory) {
    Optional<Answer.Outcome> best =
        outcomes.values().stream()
            .max(
                Comparator.comparing((Answer.Outcome each) -> each.mean().isReleased())
                    .thenComparing(each -> each.mean().sites().size()));
    List<String> mixed = best.map(outcome -> outcome.mean().sites()).orElse(List.of());
    if (best.filter(outcome -> outcome.endCause().equals(RunEnd.PATIENCE.label())).isPresent()) {
      output.say("stopped early: the loss on the sites' validation rows no longer falls");
    }
    String observer = observer();
    List<SiteReportJson.Entry> entries = entries(observer, mixed);
    entries.forEach(
        entry ->
            warnOf(
                entry, mixed, best.filter(outcome -> outcome.mean().modelsDiffer()).isPresent()));
    String json = SiteReportJson.ofRun(runId, mixed, entries, observer, output.warnings());
    directory.write(directory.root().resolve("sites.json"), json);
    if (output.isJson()) {
      output.console().result().print(json);
    }
    best.ifPresent(outcome -> writeModel(outcome, entries, directory));
    output
        .text()
        .println("results     " + directory.root() + ", and runs/" + runId + " at each site");
    if (mixed.isEmpty()) {
      boolean mayCome =
          entries.stream()
              .anyMatch(
                  entry ->
                      entry.fault().hasKind(SiteFault.UNREACHABLE)
                          || entry.fault().hasKind(SiteFault.DISK));
      throw new RunFailedException(
          SitesText.plain(
              "the sites released no model: "
                  + reasons()
                  + (mayCome ? "; try again later with starling fetch " + runId : "")),
          null);
    }
  }

  private void writeModel(
      Answer.Outcome outcome, List<SiteReportJson.Entry> entries, RunDirectory directory) {
    DataSchema schema = SchemaJson.read(outcome.schema()).data();
    directory.write(directory.root().resolve("schema.json"), outcome.schema());
    if (outcome.mean().isReleased()) {
      // The name comes from a site, so it must not name a class or a file.
      RunKeys.admit(Map.of(Keys.MODEL.name(), outcome.model()));
      ModelDescription model = ModelDescription.of(Versions.starling(), outcome.model(), schema);
      directory.writeModel(directory.model(), outcome.mean().theta());
      directory.write(directory.modelDescription(), ModelJson.write(model));
      new ModelFiles(directory, model).writeForOthers(output.console().people());
    }
    output.text().println();
    output
        .text()
        .print(
            SitesText.table(
                entries.stream().flatMap(entry -> entry.report().stream()).toList(),
                schema.target(),
                true));
    output
        .text()
        .print(
            SitesText.exchanges(entries.stream().flatMap(entry -> entry.part().stream()).toList()));
  }

  private String reasons() {
    Map<String, List<String>> sitesByReason = new LinkedHashMap<>();
    sites.forEach(
        (name, latest) -> {
          String reason =
              latest.answer() instanceof Answer.Outcome outcome
                  ? outcome.mean().withheld()
                  : SitesText.fault(latest.answer()).text();
          sitesByReason.computeIfAbsent(reason, any -> new ArrayList<>()).add(name);
        });
    return sitesByReason.entrySet().stream()
        .map(reason -> SitesText.named(reason.getValue()) + ": " + reason.getKey())
        .collect(Collectors.joining("; "));
  }

  /**
   * Returns the site whose view of the absences counts. To a site that is cut off, all others seem
   * absent, so this is the site that has answered most reliably and missed the others least.
   */
  private String observer() {
    return sites.keySet().stream()
        .filter(name -> !sites.get(name).view().isEmpty())
        .min(
            Comparator.comparing((String name) -> !outcomes.containsKey(name))
                .thenComparing(name -> sites.get(name).silences())
                .thenComparing(
                    name ->
                        sites.get(name).view().stream()
                            .mapToDouble(Participation::absentSeconds)
                            .sum()))
        .orElse("");
  }

  private List<SiteReportJson.Entry> entries(String observer, List<String> mixed) {
    SortedMap<String, Participation> parts = new TreeMap<>();
    sites.get(observer).view().forEach(part -> parts.put(part.site(), part));
    for (SitesFollower.Latest latest : sites.values()) {
      latest
          .view()
          .forEach(part -> parts.merge(part.site(), part, SitesResults::withLaterProgress));
    }
    return parts.values().stream().map(part -> entry(part, mixed)).toList();
  }

  private static Participation withLaterProgress(Participation kept, Participation other) {
    boolean isLater =
        other.progress().elapsedNs() + other.progress().waitedNs()
            > kept.progress().elapsedNs() + kept.progress().waitedNs();
    return isLater
        ? new Participation(kept.site(), other.progress(), kept.absences(), kept.lastPresentMs())
        : kept;
  }

  private SiteReportJson.Entry entry(Participation part, List<String> mixed) {
    String name = part.site();
    Answer.Outcome outcome = outcomes.get(name);
    if (outcome == null) {
      SiteFault fault =
          sites.containsKey(name)
              ? SitesText.fault(sites.get(name).answer())
              : new SiteFault(SiteFault.UNREACHABLE, "no site that answers knows its address");
      return new SiteReportJson.Entry(name, Optional.empty(), Optional.of(part), fault);
    }
    outcome.warnings().forEach(warning -> output.warn("site " + name + ": " + warning));
    SiteReport report = outcome.report();
    if (!mixed.isEmpty() && !outcome.mean().sites().equals(mixed)) {
      // Its scores, if any, are those of another model.
      String reason =
          outcome.mean().isReleased()
              ? "it ended apart from the others, with the mean of "
                  + String.join(", ", outcome.mean().sites())
              : "it has not released this model: " + outcome.mean().withheld();
      output.warn("site " + name + ": " + reason);
      report = report.released(report.trainRows(), false, 0);
    }
    return new SiteReportJson.Entry(name, Optional.of(report), Optional.of(part), SiteFault.NONE);
  }

  private void warnOf(SiteReportJson.Entry entry, List<String> mixed, boolean modelsDiffer) {
    String site = "site " + entry.site();
    Participation part = entry.part().orElseThrow();
    if (!part.absences().isEmpty()) {
      output.warn(
          String.format(
              Locale.ROOT,
              "%s was absent for %.0f s%s, and took %d steps",
              site,
              part.absentSeconds(),
              part.isLost() ? " until the end" : "",
              part.progress().steps()));
    }
    if (!entry.fault().isNone()) {
      output.warn(
          "%s sent no results (%s): %s"
              .formatted(site, entry.fault().kind(), entry.fault().text()));
    }
    if (entry.report().filter(SiteReport::isDataChanged).isPresent()) {
      output.warn(site + ": its table changed during the run");
    }
    if (modelsDiffer
        && mixed.contains(entry.site())
        && part.progress().pushesMixed() < PUSHES_TO_AGREE) {
      output.warn(
          "%s mixed only %d models of its peers, and the final models differ: raise --updates, or lower --update-rate for slow links"
              .formatted(site, part.progress().pushesMixed()));
    }
  }
}
