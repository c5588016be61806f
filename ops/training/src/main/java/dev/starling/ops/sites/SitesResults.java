package dev.starling.ops.sites;

import dev.starling.data.DataSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.federation.Participation;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.federation.SiteRequest;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.process.Versions;
import dev.starling.ops.results.ModelFiles;
import dev.starling.ops.results.ReleasedResults;
import dev.starling.ops.results.ReportWriter;
import dev.starling.ops.text.FactList;
import dev.starling.ops.text.SiteScores;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.site.Answer;
import dev.starling.site.ModelChoice;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the last answers of a run's sites into the submitter's run directory and summary.
 *
 * <p>A line {@code unverified} names a check that was not possible: the run had no certificates,
 * the mean has only two sites, a site has stored its report under Starling 0.4, or the final models
 * differ and only one site has computed their mean. If they differ after few pushes, a warning
 * suggests a lower {@code --update-rate}, because the mean of models that have not mixed can be no
 * better than chance.
 */
final class SitesResults {
  /** Pushes per site after which models agree, unless their rows keep them apart. */
  private static final int PUSHES_TO_AGREE = 20;

  private final String runId;
  private final boolean isCertified;
  private final SitesOutput output;
  private final ModelChoice choice;
  private final SortedMap<String, Answer.Outcome> outcomes;

  /** The answers, with a failure in place of each that {@link #choice} has passed over. */
  private final SortedMap<String, SitesFollower.Latest> sites;

  private final Map<String, Integer> statedRows;

  /**
   * @param founders the stated rows of the sites that started the run; empty if they are not known
   * @param isCertified whether the sites have certificates
   */
  SitesResults(
      String runId,
      Map<String, Integer> founders,
      boolean isCertified,
      SortedMap<String, SitesFollower.Latest> answers,
      SitesOutput output) {
    this.runId = runId;
    this.isCertified = isCertified;
    this.output = output;
    choice = SitesFollower.choose(answers, founders.keySet());
    outcomes = choice.valid();
    sites = new TreeMap<>(answers);
    choice
        .outsiders()
        .forEach(name -> reject(name, SiteFault.UNKNOWN_RUN, "it took no part in the run"));
    choice.invalid().forEach((name, defect) -> reject(name, SiteFault.DAMAGED, defect));
    statedRows = new TreeMap<>(founders);
    Stream.concat(choice.holders().stream(), outcomes.keySet().stream())
        .forEach(name -> outcomes.get(name).statedRows().forEach(statedRows::putIfAbsent));
  }

  private void reject(String name, String kind, String text) {
    sites.put(
        name,
        new SitesFollower.Latest(new Answer.Failure(new SiteFault(kind, text)), List.of(), 0));
  }

  /** Returns whether any site has said that it knows the run. */
  boolean isKnown() {
    return sites.values().stream().anyMatch(latest -> !latest.view().isEmpty());
  }

  /** Returns the error of a run that no site has spoken of. */
  RunFailedException unknown() {
    return SitesText.failure(
        "no site has sent results of run " + runId + ": " + reasons(), ExitCode.FAILED);
  }

  /**
   * Writes and prints the results.
   *
   * @param report finds the writer of {@code report.html}; empty for no page
   * @throws RunFailedException afterwards, if the submitter has got no model
   */
  void write(RunDirectory directory, Supplier<Optional<ReportWriter>> report) {
    Optional<Answer.Outcome> chosen = choice.chosen();
    List<String> mixed = chosen.map(outcome -> outcome.mean().sites()).orElse(List.of());
    if (chosen.filter(outcome -> outcome.endCause().equals(RunEnd.PATIENCE.label())).isPresent()) {
      output.say("stopped early: the loss on the sites' validation rows no longer falls");
    }
    curve().ifPresent(curve -> output.say(SitesText.ending(curve)));
    String observer = observer();
    List<SiteReportJson.Entry> entries = entries(observer);
    entries.forEach(entry ->
        warnOf(entry, mixed, chosen.filter(outcome -> outcome.mean().modelsDiffer()).isPresent()));
    choice.warnings().forEach(output::warn);
    // An invalid outcome may be of a site that no other has listed.
    choice
        .invalid()
        .keySet()
        .forEach(name -> warnOfFault(name, SitesText.fault(sites.get(name).answer())));
    SiteReportJson.Provenance provenance =
        chosen.map(this::provenance).orElse(SiteReportJson.Provenance.NONE);
    String json =
        SiteReportJson.ofRun(runId, mixed, provenance, entries, observer, output.warnings());
    // The model comes first, because sites.json marks the run as finished.
    chosen.ifPresent(outcome -> writeModel(outcome, directory));
    directory.write(directory.root().resolve("sites.json"), json);
    if (output.isJson()) {
      output.console().print(json);
    }
    Optional<Answer.Outcome> described = chosen.or(() -> outcomes.values().stream().findFirst());
    described.ifPresent(outcome -> writeSummary(outcome, entries, directory));
    provenance
        .unverified()
        .forEach(line -> output.text().println("unverified  " + FactList.printable(line)));
    output
        .text()
        .println("results     " + directory.root() + ", and runs/" + runId + " at each site");
    if (described.isPresent()) {
      writePage(
          report,
          new ReleasedResults(
              runId,
              described.get().model(),
              SchemaJson.read(described.get().schema()).data().target(),
              mixed,
              entries,
              curve(),
              output.warnings(),
              provenance.unverified()),
          directory);
    }
    if (!choice.conflicting().isEmpty()) {
      throw new RunFailedException(
          FactList.printable(
              "%s hold different models of run %s, and no second site confirms any of them, so none is taken: fetch again when more sites of the run answer, or have the owners compare their runs/%s"
                  .formatted(SitesText.named(choice.conflicting()), runId, runId)),
          null);
    }
    if (mixed.isEmpty()) {
      boolean mayCome =
          entries.stream()
              .anyMatch(entry ->
                  entry.fault().hasKind(SiteFault.UNREACHABLE)
                      || entry.fault().hasKind(SiteFault.DISK));
      throw SitesText.failure(
          "the sites released no model: "
              + reasons()
              + (mayCome ? "; try again later with starling fetch " + runId : ""),
          ExitCode.FAILED);
    }
  }

  private Optional<PooledCurve> curve() {
    return choice.holders().stream()
        .flatMap(site -> outcomes.get(site).curve().stream())
        .findFirst();
  }

  /** A fault costs only the page. */
  private void writePage(
      Supplier<Optional<ReportWriter>> report, ReleasedResults results, RunDirectory directory) {
    try {
      Optional<String> page = report.get().map(writer -> writer.submitterPage(results));
      if (page.isPresent()) {
        directory.write(directory.report(), page.get());
        output.text().println("report      " + directory.report());
      }
    } catch (RuntimeException | Error fault) {
      output.note("no report.html: " + fault);
    }
  }

  private SiteReportJson.Provenance provenance(Answer.Outcome chosen) {
    List<String> unverified = new ArrayList<>();
    if (!isCertified) {
      unverified.add("without certificates, nothing proves a site's name or its vote");
    }
    // A leader can add names to a mean.
    if (chosen.mean().sites().stream().filter(this::isListedByAllHolders).count() <= 2) {
      unverified.add(
          "with two sites or fewer in the mean, no third has checked the quorum or the vote");
    }
    if (chosen.mean().modelsDiffer()
        && choice.holders().stream()
                .filter(site -> outcomes.get(site).mean().isComputedHere())
                .count()
            < 2) {
      unverified.add(
          "the final models differ, and no second site has computed the same mean from them");
    }
    List<String> unnamed =
        choice.holders().stream()
            .filter(site -> outcomes.get(site).report().modelSha256().isEmpty())
            .toList();
    if (!unnamed.isEmpty()) {
      unverified.add(
          SitesText.named(unnamed)
              + ": a report of Starling 0.4 does not name the model that it has scored");
    }
    return new SiteReportJson.Provenance(
        SiteRequest.digest(chosen.mean().theta()), choice.holders(), unverified);
  }

  private boolean isListedByAllHolders(String site) {
    return choice.holders().stream()
        .map(holder -> outcomes.get(holder).sites())
        .allMatch(view -> view.stream().anyMatch(part -> part.site().equals(site)));
  }

  private void writeModel(Answer.Outcome outcome, RunDirectory directory) {
    ModelDescription model = outcome.describeModel(Versions.starling());
    directory.writeModel(directory.model(), outcome.mean().theta());
    directory.write(directory.modelDescription(), ModelJson.write(model));
    new ModelFiles(directory, model).writeForOthers(output.console().people());
  }

  /** Writes the schema, and prints the scores. */
  private void writeSummary(
      Answer.Outcome outcome, List<SiteReportJson.Entry> entries, RunDirectory directory) {
    DataSchema schema = SchemaJson.read(outcome.schema()).data();
    directory.write(directory.root().resolve("schema.json"), outcome.schema());
    output.text().println();
    output
        .text()
        .print(
            SiteScores.ofRun(
                entries.stream().flatMap(entry -> entry.report().stream()).toList(),
                schema.target()));
    output
        .text()
        .print(
            SitesText.exchanges(entries.stream().flatMap(entry -> entry.part().stream()).toList()));
  }

  private String reasons() {
    Map<String, List<String>> sitesByReason = new LinkedHashMap<>();
    sites.forEach((name, latest) -> {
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
                .thenComparingInt(name -> sites.get(name).silences())
                .thenComparingDouble(name ->
                    sites.get(name).view().stream()
                        .mapToDouble(Participation::absentSeconds)
                        .sum()))
        .orElse("");
  }

  private List<SiteReportJson.Entry> entries(String observer) {
    SortedMap<String, Participation> parts = new TreeMap<>();
    sites.get(observer).view().forEach(part -> parts.put(part.site(), part));
    for (SitesFollower.Latest latest : sites.values()) {
      latest
          .view()
          .forEach(part -> parts.merge(part.site(), part, SitesResults::withLaterProgress));
    }
    return parts.values().stream().map(this::entry).toList();
  }

  private static Participation withLaterProgress(Participation kept, Participation other) {
    boolean isLater =
        other.progress().elapsedNs() + other.progress().waitedNs()
            > kept.progress().elapsedNs() + kept.progress().waitedNs();
    return isLater
        ? new Participation(kept.site(), other.progress(), kept.absences(), kept.lastPresentMs())
        : kept;
  }

  private SiteReportJson.Entry entry(Participation part) {
    String name = part.site();
    Answer.Outcome outcome = outcomes.get(name);
    if (outcome == null) {
      SiteFault fault =
          sites.containsKey(name)
              ? SitesText.fault(sites.get(name).answer())
              : new SiteFault(SiteFault.UNREACHABLE, "no site that answers knows its address");
      return new SiteReportJson.Entry(
          name, Optional.empty(), Optional.of(part), fault, statedRows.getOrDefault(name, 0));
    }
    outcome.warnings().forEach(warning -> output.warn("site " + name + ": " + warning));
    SiteReport report = outcome.report();
    if (!choice.holders().contains(name)
        && (outcome.mean().isReleased() || choice.chosen().isPresent())) {
      // Its scores, if any, are those of another model.
      report = report.released(report.trainRows(), false, 0).withModelSha256(report.modelSha256());
    }
    return new SiteReportJson.Entry(
        name, Optional.of(report), Optional.of(part), SiteFault.NONE, 0);
  }

  private void warnOfFault(String site, SiteFault fault) {
    output.warn("site %s sent no results (%s): %s".formatted(site, fault.kind(), fault.text()));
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
      warnOfFault(entry.site(), entry.fault());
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
