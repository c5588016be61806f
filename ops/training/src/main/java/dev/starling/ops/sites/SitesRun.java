package dev.starling.ops.sites;

import dev.starling.config.RunCommand;
import dev.starling.data.DataSchema;
import dev.starling.federation.SiteRequest;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.results.ReportWriter;
import dev.starling.ops.runs.RunId;
import dev.starling.ops.runs.RunStore;
import dev.starling.ops.training.DryRun;
import dev.starling.policy.RunCheck;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.RunLock;
import dev.starling.site.Answer;
import dev.starling.site.Question;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Drives a run among sites from the survey to the submitter's run directory. Not thread-safe. */
public record SitesRun(KnownSites known, SitesOutput output) {
  private static final String CANNOT_START = "the run cannot start";

  /**
   * Trains, then writes and prints the results.
   *
   * @param isSealed false if the user asked for unencrypted models, which sites refuse
   * @throws RunFailedException if too few sites consent, or the submitter gets no model
   */
  public ExitCode train(SitesRequest asked, boolean isSealed, Interruption interruption) {
    String runId = RunId.next(asked.config().seed());
    RunDirectory directory =
        RunDirectory.at(
            asked.config().own().outputDirectory().orElse(RunStore.DEFAULT.resolve(runId)));
    try (RunLock held = RunLock.claimEmpty(directory)) {
      interruption.endAfter(held::close);
      SiteGroup sites = new SiteGroup(known, asked.selection(), true, CANNOT_START, output);
      SitesAgreement agreed = new SitesAgreement(asked, sites, runId, isSealed);
      warnOfIdleKeys(agreed, asked);
      agreed.propose();
      announce(agreed);
      interruption.note();
      start(agreed.request(), sites);
      Map<String, Integer> founders = agreed.request().rowsBySite();
      SitesFollower follower =
          new SitesFollower(
              known,
              sites.sites(),
              runId,
              founders.keySet(),
              asked.selection().waitSeconds(),
              output);
      knownResults(runId, founders, follower.follow(interruption::isRequested))
          .write(
              directory,
              asked.config().own().isReportDrawn() ? ReportWriter::find : Optional::empty);
    }
    return interruption.isRequested() ? ExitCode.INTERRUPTED : ExitCode.OK;
  }

  /** Surveys the sites and prints the derived values. No run is proposed. */
  public ExitCode dryRun(SitesRequest asked, boolean isSealed) {
    SiteGroup sites = new SiteGroup(known, asked.selection(), true, CANNOT_START, output);
    SitesAgreement drafted = new SitesAgreement(asked, sites, RunId.next("dry"), isSealed);
    warnOfIdleKeys(drafted, asked);
    drafted.warnings().forEach(output::warn);
    DryRun.print(drafted.derived(), output.isJson(), output.console());
    return ExitCode.OK;
  }

  /**
   * Gets the results of an earlier run, and waits for them if it is in progress.
   *
   * @throws RunFailedException if the submitter gets no model
   */
  public ExitCode fetch(String runId, Optional<Path> out) {
    RunCheck.requireRunId(runId);
    RunDirectory directory = RunDirectory.at(out.orElse(RunStore.DEFAULT.resolve(runId)));
    try (RunLock held = RunLock.claimEmpty(directory)) {
      SitesFollower follower = new SitesFollower(known, known.all(), runId, Set.of(), 0, output);
      knownResults(runId, Map.of(), follower.follow(() -> false))
          .write(directory, ReportWriter::find);
    }
    return ExitCode.OK;
  }

  /** Names only the user's own keys, because the agreement adds others. */
  private void warnOfIdleKeys(SitesAgreement agreed, SitesRequest asked) {
    agreed.unresolved().idleKeys(RunCommand.SITES).stream()
        .filter(idle -> asked.config().forSites().containsKey(idle.key()))
        .forEach(idle -> output.warn(idle.warning()));
  }

  private SitesResults knownResults(
      String runId, Map<String, Integer> founders, SortedMap<String, SitesFollower.Latest> sites) {
    boolean isCertified = known.client().credentials().settings().isPresent();
    SitesResults results = new SitesResults(runId, founders, isCertified, sites, output);
    if (!results.isKnown()) {
      throw results.unknown();
    }
    return results;
  }

  private static String schemaOrigin(SiteRequest request) {
    if (request.start().length > 0) {
      return "that of the start model";
    }
    return request.isSchemaDeclared() ? "declared" : "merged from their statistics";
  }

  private void announce(SitesAgreement agreed) {
    SiteRequest request = agreed.request();
    RunDescription run = agreed.run();
    DataSchema schema = agreed.schema().data();
    output.say(
        "%d sites (%s) train %s to predict %s from %d columns; the schema is %s"
            .formatted(
                request.siteNames().size(),
                String.join(", ", request.siteNames()),
                run.model(),
                schema.target().name(),
                schema.columns().size(),
                schemaOrigin(request)));
    output.say(
        "run %s goes on while %d sites can exchange models".formatted(run.id(), request.quorum()));
    if (run.privacy().isEnabled()) {
      output.say(SitesText.privacy(run));
    }
    agreed.unresolved().announced().forEach(value -> output.say(value.toString()));
    if (agreed.suggestsTabular()) {
      output.say(SitesText.TRY_TABULAR);
    }
    agreed.warnings().forEach(output::warn);
    if (run.privacy().isEnabled() && run.limits().stopsEarly()) {
      output.warn("under DP-SGD no site computes a validation loss, so the run cannot stop early");
    }
  }

  /** A site that does not get the ticket now gets it from its peers, so only a refusal counts. */
  private void start(SiteRequest request, SiteGroup sites) {
    SortedMap<String, Answer> answers =
        sites.askUntilOneAnswers(new Question.Start(known.client().credentials().sign(request)));
    List<String> refusals = new ArrayList<>();
    answers.forEach((site, answer) -> {
      if (!(answer instanceof Answer.Done) && !SitesText.fault(answer).mayPass()) {
        refusals.add("site " + site + ": " + SitesText.fault(answer).text());
      }
    });
    if (answers.size() - refusals.size() < request.quorum()) {
      sites.ask(new Question.StopRun(request.runId()));
      throw SitesText.failure(CANNOT_START + ": " + String.join("; ", refusals), ExitCode.FAILED);
    }
    refusals.forEach(output::warn);
  }
}
