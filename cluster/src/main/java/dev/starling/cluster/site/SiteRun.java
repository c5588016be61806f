package dev.starling.cluster.site;

import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.reporter.SiteControl;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.data.ShareableText;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SiteData;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteReportJson;
import dev.starling.federation.SiteRequest;
import dev.starling.federation.SiteTraining;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Release;
import dev.starling.policy.Rule;
import dev.starling.policy.SitePolicy;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A run that a site has admitted, from its proposal to its results. Thread-safe. */
final class SiteRun {
  private static final Logger LOG = LoggerFactory.getLogger(SiteRun.class);
  private static final SecureRandom SEEDS = new SecureRandom();
  private static final String HASH_FILE = "data.sha256";

  private final Site site;
  private final String name;
  private final String submitter;
  private final SiteRequest request;
  private final byte[] proposal;
  private final SiteRules rules;
  private final AgreedSchema schema;
  private final int rows;
  private final List<String> warnings;
  private final SiteTraining training;
  private final String dataHash;
  private final AtomicBoolean isDataChanged = new AtomicBoolean();
  private final AtomicReference<Ending> ending = new AtomicReference<>();
  private final CompletableFuture<SiteMessage.Outcome> outcome = new CompletableFuture<>();
  private volatile RunSecret secret = RunSecret.NONE;

  /** The site's final model, and the addresses of the only sites with which it may be mixed. */
  private record Ending(List<String> sites, SiteMessage.FinalModel model) {}

  /**
   * Checks a request against the policy, and reads the site's tables.
   *
   * @param name the site's name
   * @param proposal the request as {@code submitter} signed it
   */
  SiteRun(Site site, String name, String submitter, SiteRequest request, byte[] proposal) {
    this.site = site;
    this.name = name;
    this.submitter = submitter;
    this.request = request;
    this.proposal = proposal;
    rules = new SiteRules(site, request);
    requireAdmitted(name);
    schema = rules.schema();
    dataHash = site.dataHash();
    SiteData data = site.tables().read(schema, site.policy().minCount());
    rows = data.train().size();
    rules.requireRows(rows);
    warnings = data.warnings();
    training =
        new SiteTraining(
            rules.run(),
            model(),
            request.start(),
            rules.toTrainOn(data, schema),
            rules.validationRows(rows),
            SEEDS::nextLong,
            rules.privacy().plan(rows));
  }

  private ModelDescription model() {
    ModelDescription model;
    try {
      model = ModelDescription.of(site.version(), rules.run().model(), schema.data());
    } catch (IllegalArgumentException unfit) {
      throw ShareableText.attach(unfit, "run.model does not fit the target of the schema");
    }
    if (model.parameters() > SiteRequest.MAX_PARAMETERS) {
      throw new RefusedException(
          Rule.MODELS, "a model has at most " + SiteRequest.MAX_PARAMETERS + " parameters");
    }
    return model;
  }

  String id() {
    return request.runId();
  }

  String submitter() {
    return submitter;
  }

  RunDescription description() {
    return rules.run();
  }

  /** Returns whether the submitter signed these very bytes for this run. */
  boolean isOf(SiteMessage.Ticket ticket) {
    return Arrays.equals(proposal, ticket.proposal());
  }

  /** Records the site's consent, and returns it with the warnings that may leave. */
  SiteMessage.Consent consent() {
    site.audit()
        .accepted(
            id(),
            submitter,
            Map.of(
                "target", schema.data().target().name(),
                "columns", schema.columnNames(),
                "model", rules.run().model(),
                "sites", request.siteNames(),
                "joiners", request.joiners(),
                "rows", rows,
                "sha256", dataHash.lines().toList()));
    warnings.forEach(warning -> LOG.warn("run {}: {}", id(), warning));
    return new SiteMessage.Consent(releasedWarnings());
  }

  private List<String> releasedWarnings() {
    return rules.releases(Release.WARNINGS) ? warnings : List.of();
  }

  void sealWith(RunSecret runSecret) {
    secret = runSecret;
  }

  /** Returns the ticket for peers; empty while the site lacks the secret. */
  Optional<SiteMessage.Ticket> ticket() {
    return secret.isNone()
        ? Optional.empty()
        : Optional.of(new SiteMessage.Ticket(proposal, secret));
  }

  /** Returns the ticket, if the request admits the peer that has this certified name. */
  Optional<SiteMessage.Ticket> ticketFor(String peer) {
    requireCallerAdmitted(peer);
    return ticket();
  }

  private void requireCallerAdmitted(String peer) {
    // Without certificates a caller has no name, and checks its own.
    if (site.credentials().name().isPresent()) {
      requireAdmitted(peer);
    }
  }

  private void requireAdmitted(String siteName) {
    if (!request.admits(siteName)) {
      throw new RefusedException(
          Rule.PEERS, "not every site of the run accepts " + siteName + " as a peer");
    }
  }

  /** Records the start of training, and returns what the lanes need. */
  SiteControl.Admitted start() {
    RunAssembly assembly = training.assembly();
    RunDirectory results = site.results(id());
    Path hashFile = results.root().resolve(HASH_FILE);
    if (Files.exists(hashFile)) {
      // The site returns to a run in which it has trained before.
      noteData(read(hashFile));
    } else {
      results.write(hashFile, dataHash);
    }
    List<String> peers =
        Stream.concat(request.siteNames().stream(), request.joiners().stream())
            .distinct()
            .filter(peer -> !peer.equals(name))
            .toList();
    PrivacySettings privacy = rules.run().privacy();
    Map<String, Double> budget =
        privacy.isEnabled()
            ? Map.of("epsilon", privacy.epsilon(), "delta", privacy.delta())
            : Map.of();
    site.audit().released(id(), "updates", peers, budget);
    if (training.isValidated()) {
      site.audit().released(id(), "losses", List.of(submitter, SitePolicy.ANY), Map.of());
    }
    LOG.info("run {}: training on {} rows for {}", id(), rows, submitter);
    return new SiteControl.Admitted(assembly, secret, training.isValidated());
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException fault) {
      throw new UncheckedIOException("cannot read " + file, fault);
    }
  }

  /** Compares the tables that were read with their state at another time of the run. */
  void noteData(String otherHash) {
    if (!otherHash.equals(dataHash) && !isDataChanged.getAndSet(true)) {
      LOG.warn("run {}: train.csv or test.csv changed during the run", id());
      site.audit()
          .record(
              "data-changed",
              id(),
              Map.of("read", dataHash.lines().toList(), "other", otherHash.lines().toList()));
    }
  }

  /**
   * Fixes the site's final model and the sites with which it is mixed. Two means over different
   * sites would reveal a single model by their difference.
   *
   * @return the model; empty if it was fixed before
   */
  Optional<SiteMessage.FinalModel> end(List<String> sites, float[] theta) {
    boolean isUsable =
        training.steps() > 0
            && IntStream.range(0, theta.length).allMatch(i -> Float.isFinite(theta[i]));
    SiteMessage.FinalModel model =
        new SiteMessage.FinalModel(
            isUsable ? theta : new float[0], hasMinSteps(), site.policy().minSites());
    return ending.compareAndSet(null, new Ending(sites, model))
        ? Optional.of(model)
        : Optional.empty();
  }

  /** A time limit, a stop or a late start can end a site's training before its plan. */
  private boolean hasMinSteps() {
    return training.steps() >= site.policy().minSteps();
  }

  /**
   * Returns the final model for a peer of the run that mixes the same sites; empty before the end.
   */
  Optional<SiteMessage.FinalModel> finalModelFor(String peer, List<String> sites) {
    requireCallerAdmitted(peer);
    return Optional.ofNullable(ending.get())
        .filter(end -> end.sites.equals(sites))
        .map(Ending::model);
  }

  /**
   * Takes the mean of the final models, evaluates it, and writes the results. Blocks.
   *
   * @param models by site name
   * @param isComplete whether every site of the mix has answered
   */
  void finish(
      SortedMap<String, SiteMessage.FinalModel> models, boolean isComplete, double seconds) {
    FinalMix mix = FinalMix.of(models, training.model().parameters(), isComplete);
    noteData(site.dataHash());
    SiteReport report =
        training
            .report(name, mix.theta(), seconds, isDataChanged.get())
            .withPrivacy(rules.privacy().spent());
    RunDirectory results = site.results(id());
    results.writeModel(results.model(), mix.theta());
    results.write(results.modelDescription(), ModelJson.write(training.model()));
    results.write(
        results.root().resolve("report.json"),
        SiteReportJson.ofSite(id(), submitter, mix.sites(), report, warnings));
    site.audit().ended(id(), "finished");
    LOG.info("run {}: the model and report.json are in {}", id(), results.root());
    boolean isReleased = mix.withheld().isEmpty();
    outcome.complete(
        new SiteMessage.Outcome(
            rules.released(report, isReleased && hasMinSteps()),
            isReleased ? mix.theta() : new float[0],
            isReleased ? mix.sites() : List.of(),
            mix.withheld(),
            isReleased && mix.modelsDiffer(),
            releasedWarnings()));
  }

  /** Records the end of a run that was never told to mix, because it failed before training. */
  void abandon() {
    if (end(List.of(), new float[0]).isPresent()) {
      site.audit().ended(id(), "abandoned");
    }
  }

  /** Ends the run without results. */
  void fail(RuntimeException fault) {
    outcome.completeExceptionally(fault);
    site.audit().ended(id(), "failed");
  }

  /**
   * Returns what the submitter may have; empty until {@link #finish}, and throws after a failure.
   */
  Optional<SiteMessage.Outcome> outcome() {
    return Optional.ofNullable(outcome.getNow(null));
  }
}
