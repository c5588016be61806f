package dev.starling.ops.sites;

import dev.starling.cluster.admission.Credentials;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.site.SiteCalls;
import dev.starling.config.RunConfig;
import dev.starling.data.DataSchema;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.measure.RunProgress;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.process.RunFailedException;
import dev.starling.ops.process.Versions;
import dev.starling.ops.results.ModelFiles;
import dev.starling.ops.results.ResultFiles;
import dev.starling.ops.results.SilentLinkDiagnosis;
import dev.starling.ops.runs.RunId;
import dev.starling.ops.runs.RunStore;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.text.ProblemText;
import dev.starling.ops.text.TransportText;
import dev.starling.ops.training.DryRun;
import dev.starling.ops.training.RunFollower;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.summary.RunEnd;
import dev.starling.summary.TransportSummary;
import java.io.PrintStream;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.SystemEpochClock;

/** Drives a run among sites from the survey to the submitter's run directory. Not thread-safe. */
public final class SitesRun {
  private static final double PROGRESS_SECONDS = 2;

  /** Covers the sites' wait for a silent peer; the run's own duration is added for the baseline. */
  private static final Duration COLLECTING = Duration.ofSeconds(90);

  private final SitesRequest asked;
  private final ClusterClient cluster;
  private final SiteCalls calls;
  private final Console console;
  private final PrintStream text;
  private final Interruption interruption;
  private final List<String> warnings = new ArrayList<>();
  private double shownSeconds;

  public SitesRun(
      SitesRequest asked,
      ClusterClient cluster,
      Credentials credentials,
      Console console,
      Interruption interruption) {
    this.asked = asked;
    this.cluster = cluster;
    this.console = console;
    this.interruption = interruption;
    calls = cluster.sites(credentials);
    text = asked.json() ? console.people() : console.result();
  }

  /**
   * Trains, then writes and prints the results.
   *
   * @param isSealed false if the user asked for unencrypted frames, which sites refuse
   * @throws RunFailedException if a site refuses the run, the submitter gets no model, or silent
   *     links left the sites with different models
   */
  public ExitCode execute(boolean isSealed) throws InterruptedException {
    RunConfig config = asked.config().own();
    String runId = newRunId();
    RunDirectory directory =
        RunDirectory.create(config.outputDirectory().orElse(RunStore.DEFAULT.resolve(runId)));
    SitesAgreement agreed;
    RunResult result;
    try {
      SiteGroup sites = findSites();
      agreed = SitesAgreement.survey(asked, sites, runId, isSealed).proposeTo(sites);
      announce(agreed);
      result = train(agreed.run(), sites);
    } catch (RuntimeException fault) {
      ResultFiles.discard(directory, fault);
      throw fault;
    }
    if (result.end() == RunEnd.PATIENCE) {
      say("stopped early: the loss on the sites' validation rows no longer falls");
    }
    write(agreed, result, collect(result), directory);
    return interruption.isRequested() ? ExitCode.INTERRUPTED : ExitCode.OK;
  }

  /**
   * Surveys the sites and prints the derived values. No run is proposed, so no privacy budget is
   * spent.
   */
  public ExitCode dryRun(boolean isSealed) {
    // A site admits an id once, and the real run may follow within the same second.
    SitesAgreement drafted =
        SitesAgreement.survey(asked, findSites(), newRunId() + "-dry", isSealed);
    drafted.warnings().forEach(this::warn);
    DryRun.print(drafted.derived(asked), asked.json(), console);
    return ExitCode.OK;
  }

  private String newRunId() {
    return RunId.of(SystemEpochClock.INSTANCE, ZoneId.systemDefault(), asked.config().seed());
  }

  private SiteGroup findSites() {
    ClusterStatus status = cluster.awaitCoordinator();
    cluster.alsoContact(status.nodes());
    return SiteGroup.of(status, calls);
  }

  private void announce(SitesAgreement agreed) {
    DataSchema schema = agreed.schema().data();
    say(
        SitesText.plain(
            "%d sites (%s) train %s to predict %s from %d columns; the schema is %s"
                .formatted(
                    agreed.request().siteNames().size(),
                    String.join(", ", agreed.request().siteNames()),
                    agreed.run().model(),
                    schema.target().name(),
                    schema.columns().size(),
                    agreed.request().isSchemaDeclared()
                        ? "declared"
                        : "merged from their statistics")));
    if (agreed.run().privacy().isEnabled()) {
      say(SitesText.privacy(agreed.run()));
    }
    agreed.config().announced().forEach(value -> say(value.toString()));
    agreed.warnings().forEach(this::warn);
  }

  private RunResult train(RunDescription run, SiteGroup sites) throws InterruptedException {
    RunFollower follower = RunFollower.withReportInterval(run.measuring().evaluationSeconds());
    interruption.answerWith(() -> sites.stopRun(run.id(), () -> cluster.endRun(run.id())));
    cluster.submit(run, follower::onEvent);
    RunResult result =
        follower.follow(
            progress -> {
              show(progress, run);
              if (interruption.isRequested()) {
                // The first request may have arrived before the coordinator knew the run.
                cluster.endRun(run.id());
              }
            },
            this::tell,
            share -> {});
    interruption.note();
    return result;
  }

  private void tell(RunEvent.MembershipChange change) {
    if (change instanceof RunEvent.Placed || change instanceof RunEvent.LinkChanged) {
      // Among sites, a placement says that a site stays out or has failed.
      warn(change.text());
    } else {
      console.people().println("starling: " + SitesText.plain(change.text()));
    }
  }

  private void show(RunProgress progress, RunDescription run) {
    if (progress.elapsedSeconds() < shownSeconds + PROGRESS_SECONDS) {
      return;
    }
    boolean stopsEarly = run.limits().patience() > 0 || run.limits().untilAccuracy() > 0;
    boolean hasLoss = Double.isFinite(progress.lossMedian());
    if (shownSeconds == 0 && stopsEarly && !hasLoss) {
      warn("no site releases a validation loss, so the run cannot stop early");
    }
    shownSeconds = progress.elapsedSeconds();
    if (!asked.quiet()) {
      String loss =
          hasLoss
              ? String.format(Locale.ROOT, "  median validation loss %.4f", progress.lossMedian())
              : "";
      console
          .people()
          .printf(
              Locale.ROOT,
              "%5.0f s  %d sites  %.0f updates each%s%n",
              shownSeconds,
              progress.learners(),
              progress.updatesMean(),
              loss);
    }
  }

  private SortedMap<String, SiteMessage.Outcome> collect(RunResult result) {
    Set<String> hosts =
        IntStream.range(0, result.nodeByLearner().length)
            .mapToObj(result::hostOf)
            .flatMap(Optional::stream)
            .collect(Collectors.toSet());
    SortedMap<String, String> addresses = new TreeMap<>();
    cluster.status().nodes().stream()
        .filter(node -> hosts.contains(node.address()))
        .forEach(node -> addresses.put(node.name(), node.address()));
    return new SiteGroup(calls, addresses)
        .collect(
            result.runId(),
            COLLECTING.plusSeconds((long) result.seconds()),
            (site, reason) -> warn("site " + site + " sent no results: " + reason));
  }

  private void write(
      SitesAgreement agreed,
      RunResult result,
      SortedMap<String, SiteMessage.Outcome> outcomes,
      RunDirectory directory) {
    RunDescription run = agreed.run();
    List<SiteReport> reports = outcomes.values().stream().map(SiteMessage.Outcome::report).toList();
    reports.stream()
        .filter(SiteReport::isDataChanged)
        .forEach(report -> warn("site " + report.site() + ": its table changed during the run"));
    outcomes.forEach(
        (site, outcome) ->
            outcome.warnings().stream()
                .map(warning -> SitesText.plain("site " + site + ": " + warning))
                .filter(line -> !warnings.contains(line))
                .forEach(this::warn));
    TransportSummary transport = result.membershipEvents().transport();
    Optional<String> failure =
        SilentLinkDiagnosis.of(transport, result.progress())
            .filter(any -> outcomes.values().stream().anyMatch(SiteMessage.Outcome::modelsDiffer))
            .map(problem -> SitesText.plain(ProblemText.line(problem)));
    failure.ifPresent(warnings::add);
    ModelFiles files =
        new ModelFiles(
            directory,
            ModelDescription.of(Versions.starling(), run.model(), agreed.schema().data()));
    Optional<SiteMessage.Outcome> released =
        outcomes.values().stream()
            .filter(outcome -> outcome.theta().length == files.model().parameters())
            .findFirst();
    List<String> mixed = released.map(SiteMessage.Outcome::mixed).orElse(List.of());
    String json = SiteReportJson.ofRun(run.id(), mixed, reports, warnings, transport);
    directory.write(directory.root().resolve("sites.json"), json);
    directory.write(directory.root().resolve("schema.json"), agreed.request().schema());

    released.ifPresent(
        outcome -> {
          directory.writeModel(directory.model(), outcome.theta());
          directory.write(directory.modelDescription(), ModelJson.write(files.model()));
          files.writeForOthers(console.people());
        });
    if (asked.json()) {
      console.result().print(json);
    }
    text.println();
    text.print(SitesText.table(reports, agreed.schema().data().target()));
    TransportText.of(transport).lines().map(SitesText::plain).forEach(text::println);
    text.println("results     " + directory.root() + ", and runs/" + run.id() + " at each site");
    if (released.isEmpty()) {
      String reason =
          outcomes.values().stream()
              .map(SiteMessage.Outcome::withheld)
              .findFirst()
              .orElse("no site sent results");
      throw new RunFailedException("the sites released no model: " + SitesText.plain(reason), null);
    }
    if (failure.isPresent()) {
      throw new RunFailedException("the run failed: " + failure.get(), null);
    }
  }

  private void warn(String line) {
    warnings.add(SitesText.plain(line));
    console.people().println("starling: warning: " + SitesText.plain(line));
  }

  private void say(String line) {
    if (!asked.quiet()) {
      text.println(line);
    }
  }
}
