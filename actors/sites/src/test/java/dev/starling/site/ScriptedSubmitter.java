package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SchemaMerge;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.Participation;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import dev.starling.keys.Keys;
import dev.starling.model.EmbeddingFit;
import dev.starling.policy.SitePolicy;
import dev.starling.saved.ModelJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Takes a {@link VirtualFederation} through one run, with the questions that {@code train} asks.
 */
final class ScriptedSubmitter {
  static final String NAME = "alice";
  static final Caller CALLER = Caller.submitter(NAME);

  final Map<String, String> settings =
      new TreeMap<>(
          Map.of(
              "data.target",
              "ill",
              "run.model",
              "logistic",
              "run.updates",
              "40",
              "steps.batch",
              "8",
              "clock.update-rate",
              "4"));
  final Map<String, Answer.Outcome> outcomes = new TreeMap<>();

  /** The latest fault that each site has told of. */
  final Map<String, SiteFault> faults = new TreeMap<>();

  List<String> selected = List.of(SitePolicy.ANY);
  Map<String, String> defaults = Map.of();
  boolean declaresSchema = true;
  float[] startModel = {};

  /** Whether a ticket may be the first that the sites hear of the run, which saves CPU time. */
  boolean skipsQuestions;

  /** A site that the submitter no longer reaches with the ticket. */
  String skipsStartOf = "";

  int waitSeconds = 60;
  SiteRequest request = SiteRequest.of(VirtualFederation.RUN, Map.of(), List.of());

  private final VirtualFederation federation;
  private final Set<String> refusers = new TreeSet<>();
  private final Set<String> started = new TreeSet<>();

  ScriptedSubmitter(VirtualFederation federation) {
    this.federation = federation;
  }

  void askForPrivacy() {
    settings.putAll(
        Map.of("privacy.epsilon", "1", "privacy.delta", "1e-5", "privacy.sampling-rate", "1"));
  }

  /** Asks for a small {@code tabular} with its defaults, whose steps take 20 ms. */
  void askForTabular() {
    settings.keySet().retainAll(Set.of("data.target", "run.patience"));
    settings.putAll(Map.of("run.model", "tabular:4", "steps.batch", "16"));
    skipsQuestions = false;
    federation.stepNs = 20_000_000;
  }

  boolean isTabular() {
    return settings.getOrDefault("run.model", "").startsWith("tabular");
  }

  boolean isPrivate() {
    return settings.containsKey("privacy.epsilon");
  }

  long updates() {
    return Long.parseLong(settings.get("run.updates"));
  }

  /** Decides, without the product's rules, whether a site is selected and its policy consents. */
  boolean mayTakePart(VirtualSite site) {
    SitePolicy policy = site.policy;
    return SiteRequest.includes(selected, site.name)
        && !refusers.contains(site.name)
        && (!isTabular() || policy.models().contains("tabular"))
        && policy.allowsSubmitter(NAME)
        && policy.minSites() <= request.quorum()
        && (isPrivate() || policy.budget().isEmpty())
        && request.sites().stream()
            .allMatch(other -> other.name().equals(site.name) || policy.allowsPeer(other.name()));
  }

  /** Asks a site that is up, and lets the time pass until it answers. */
  Answer ask(String site, Question question) {
    List<Answer> answers = new ArrayList<>();
    federation.site(site).ask(CALLER, question, answers::add);
    assertThat(federation.clock.runUntil(() -> !answers.isEmpty(), 10)).isTrue();
    return answers.get(0);
  }

  /** Starts a run among the selected sites that are up and consent; false if too few do. */
  boolean submit() {
    Map<String, Answer.Holdings> holdings = new TreeMap<>();
    List<SiteRequest.Participant> asked =
        federation.sites().stream()
            .filter(site -> site.isUp() && SiteRequest.includes(selected, site.name))
            .map(site -> new SiteRequest.Participant(site.name, site.name + ":1", 0))
            .toList();
    request =
        SiteRequest.of(VirtualFederation.RUN, settings, asked)
            .withWaitSeconds(waitSeconds)
            .startingFrom(startModel);
    SiteRequest survey = declaresSchema ? request.declaring(MemoryDisk.SCHEMA) : request;
    if (skipsQuestions && declaresSchema && draftFromPolicies(survey)) {
      start();
      return true;
    }
    askAll(new Question.Survey(survey), (site, held) -> holdings.put(site, (Answer.Holdings) held));
    while (holdings.size() >= 2) {
      request = draft(survey, holdings);
      if (askAll(new Question.Outline(request.outline()), (site, done) -> {})
          && (!isTabular() || fitEmbeddings())
          && askAll(new Question.Proposal(request), (site, consent) -> {})) {
        start();
        return true;
      }
      holdings.keySet().removeAll(refusers);
    }
    return false;
  }

  private boolean fitEmbeddings() {
    DataSchema schema = SchemaJson.read(request.schema()).data();
    List<TableHistograms> tables = new ArrayList<>();
    boolean haveAllAnswered =
        askAll(
            new Question.GetHistograms(request),
            (site, answer) -> tables.addAll(((Answer.Histograms) answer).table()));
    TableHistograms merged =
        tables.stream().reduce(TableHistograms::plus).orElse(TableHistograms.assumed(schema, 100));
    request = request.withEmbeddings(ModelJson.writeEmbeddings(EmbeddingFit.of(schema, merged)));
    return haveAllAnswered;
  }

  private void start() {
    federation.trace(
        "the run starts among "
            + request.siteNames()
            + ", quorum "
            + request.quorum()
            + ", wait "
            + waitSeconds
            + " s, "
            + settings);
    follow(new Question.Start(SiteCodec.write(request)));
  }

  /** Drafts the request without a survey, and returns whether all sites will consent to it. */
  private boolean draftFromPolicies(SiteRequest survey) {
    Map<String, Answer.Holdings> holdings = new TreeMap<>();
    for (String name : survey.siteNames()) {
      SitePolicy policy = federation.site(name).policy;
      holdings.put(
          name, new Answer.Holdings(MemoryDisk.ROWS, "", policy.peers(), policy.minSites(), false));
    }
    request = draft(survey, holdings);
    return holdings.size() >= request.quorum()
        && holdings.keySet().stream().map(federation::site).allMatch(this::mayTakePart);
  }

  /** Returns whether no site has refused. */
  private boolean askAll(Question question, BiConsumer<String, Answer> onConsent) {
    int before = refusers.size();
    for (String site : request.siteNames()) {
      Answer answer = ask(site, question);
      if (answer instanceof Answer.Failure failure) {
        assertThat(failure.fault().kind()).as(failure.toString()).isEqualTo(SiteFault.REFUSED);
        refusers.add(site);
      } else {
        onConsent.accept(site, answer);
      }
    }
    return refusers.size() == before;
  }

  private SiteRequest draft(SiteRequest survey, Map<String, Answer.Holdings> holdings) {
    List<List<String>> peers = new ArrayList<>(List.of(selected));
    List<SiteRequest.Participant> sites = new ArrayList<>();
    holdings.forEach((site, held) -> {
      peers.add(held.peers());
      sites.add(new SiteRequest.Participant(site, site + ":1", held.rows()));
    });
    AgreedSchema schema = declaresSchema ? SchemaJson.read(MemoryDisk.SCHEMA) : merged(holdings);
    boolean lacksLosses = holdings.values().stream().allMatch(Answer.Holdings::withholdsLosses);
    return survey
        .openTo(peers)
        .with()
        .defaults(lacksLosses ? Map.of("steps.schedule", "cosine") : defaults)
        .sites(sites)
        .schema(SchemaJson.write(schema))
        .columns(schema.columnNames())
        .excluded(List.copyOf(refusers))
        .quorum(holdings.values().stream().mapToInt(Answer.Holdings::minSites).max().orElseThrow())
        .build()
        .resolved();
  }

  private static AgreedSchema merged(Map<String, Answer.Holdings> holdings) {
    Map<String, SiteStatistics> statistics = new TreeMap<>();
    holdings.forEach(
        (site, held) -> statistics.put(site, SiteStatistics.fromJson(held.statistics())));
    return SchemaMerge.merge(statistics, Keys.TASK.defaultText()).schema();
  }

  /** Repeats the start until a site confirms it, and then polls the site until it has results. */
  private void follow(Question.Start start) {
    for (VirtualSite site : federation.sites()) {
      if (request.siteNames().contains(site.name)
          && !started.contains(site.name)
          && !site.name.equals(skipsStartOf)) {
        site.ask(CALLER, start, answer -> onAnswer(site.name, answer));
      } else if (site.hasEntered() && !outcomes.containsKey(site.name)) {
        site.ask(
            CALLER,
            new Question.GetOutcome(VirtualFederation.RUN),
            answer -> onAnswer(site.name, answer));
      }
    }
    federation.clock.after(1, () -> follow(start));
  }

  private void onAnswer(String site, Answer answer) {
    if (answer instanceof Answer.Done) {
      started.add(site);
    } else if (answer instanceof Answer.Outcome outcome) {
      outcomes.put(site, outcome);
    } else if (answer instanceof Answer.Failure failure) {
      faults.put(site, failure.fault());
    } else if (answer instanceof Answer.Running running && !running.state().fault().isNone()) {
      faults.put(site, running.state().fault());
    }
  }

  void stop() {
    federation.trace("the submitter stops the run");
    federation
        .sites()
        .forEach(
            site -> site.ask(CALLER, new Question.StopRun(VirtualFederation.RUN), answer -> {}));
  }

  /**
   * Asks all sites anew, and compares their answers as {@code fetch} does. If a site crashes before
   * it answers, the question is repeated for up to a minute.
   */
  ModelChoice fetch() {
    Map<String, Answer.Outcome> fetched = new TreeMap<>();
    Map<String, List<Participation>> views = new TreeMap<>();
    List<VirtualSite> silent = new ArrayList<>(federation.sites());
    silent.removeIf(site -> !site.isUp());
    for (int round = 0; round < 12 && !silent.isEmpty(); round++) {
      for (VirtualSite site : List.copyOf(silent)) {
        site.ask(
            CALLER,
            new Question.GetOutcome(VirtualFederation.RUN),
            answer -> {
              silent.remove(site);
              if (answer instanceof Answer.Outcome outcome) {
                fetched.put(site.name, outcome);
                views.put(site.name, outcome.sites());
              } else {
                onAnswer(site.name, answer);
              }
            });
      }
      federation.clock.run(5);
    }
    return new ModelChoice(fetched, views, Set.of());
  }

  /** Returns the means that the sites have released. */
  List<FinalMix> means() {
    return outcomes.values().stream()
        .map(Answer.Outcome::mean)
        .filter(FinalMix::isReleased)
        .toList();
  }
}
