package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Shows that a site with no {@code site.conf}, or with one of Starling 0.6, releases no new kind of
 * thing. Every message and answer of every site is compared with the wire format of 0.6, by its
 * kind and the whole path of each key.
 */
@Tag("compute")
class UpgradedSiteTest {
  private static final String POLICY_OF_0_6 =
      """
      submitters = [alice], peers = [a, b, c, d], columns = [age, dose], targets = [ill]
      models = [linear, logistic, softmax, mlp]
      min-rows = 20, min-batch = 8, min-steps = 10, min-sites = 3, min-count = 5
      release { statistics = true, scores = true, evaluation = false }
      require-approval = false
      privacy.public = [rows, warnings]
      """;

  @TempDir private Path tables;
  private VirtualFederation federation;
  private ScriptedSubmitter submitter;
  private final List<SiteMessage> sent = new ArrayList<>();

  @BeforeEach
  void open() {
    federation = new VirtualFederation(tables, 1);
    submitter = federation.submitter;
    federation.onSend = (site, message) -> sent.add(message);
  }

  @AfterEach
  void close() {
    federation.close();
  }

  static Stream<String> policies() {
    return Stream.of("", POLICY_OF_0_6);
  }

  private VirtualSite add(String name, String policy) {
    VirtualSite site = federation.addWithNoisyRows(name, policy, 200);
    site.alterAnswer =
        answer -> {
          sent.add(answer);
          return answer;
        };
    return site;
  }

  /** Has a restart and a late site, and fetches the results once the personal models exist. */
  private void run(String policy) {
    Stream.of("a", "b", "c").forEach(name -> add(name, policy).start());
    VirtualSite late = add("d", policy);
    assertThat(submitter.submit()).isTrue();
    federation.clock.after(1, late::start);
    federation.clock.run(3);
    submitter.ask("a", new Question.GetStatus());
    federation.site("b").crashFor(1);
    federation.finish(120);
    federation.clock.run(1);
    assertThat(federation.sites()).allMatch(site -> site.personalModel() != null);
    assertThat(submitter.fetch().isConfirmed()).isTrue();
  }

  /** Returns the paths, such as {@code Outcome.report.steps}, that 0.6 does not have. */
  private Set<String> newPaths() {
    Set<String> paths = pathsOf(sent.stream());
    paths.removeAll(pathsOf(SiteCodecTest.messagesOfRelease06()));
    return paths;
  }

  private static Set<String> pathsOf(Stream<SiteMessage> messages) {
    Set<String> paths = new TreeSet<>();
    messages.forEach(message ->
        collectPaths(
            message.getClass().getSimpleName(),
            MemoryDisk.parse(new String(SiteCodec.write(message), StandardCharsets.UTF_8)),
            paths));
    return paths;
  }

  private static void collectPaths(String path, JsonNode node, Set<String> paths) {
    paths.add(path);
    if (node.isArray()) {
      node.forEach(element -> collectPaths(path, element, paths));
    }
    node.propertyNames()
        .forEach(key -> {
          // The keys of a map are the names of sites, or settings.
          boolean isOfMap = key.length() == 1 || key.contains(".");
          collectPaths(path + "." + (isOfMap ? "*" : key), node.get(key), paths);
        });
  }

  private Set<String> auditedReleases() {
    Set<String> kinds = new TreeSet<>();
    for (VirtualSite site : federation.sites()) {
      site.disk
          .audited("event", "released")
          .forEach(line -> kinds.add(line.get("what").asString()));
    }
    return kinds;
  }

  /** The key {@code validation} is not new, but 0.6 fills it only for early stopping. */
  private boolean hasSentLosses() {
    return sent.stream()
        .anyMatch(message ->
            (message instanceof RunMessage.Heartbeat beat && beat.state().validation().rows() > 0)
                || (message instanceof Answer.Running running
                    && running.state().validation().rows() > 0));
  }

  private void assertNothingNew() {
    assertThat(newPaths()).isEmpty();
    assertThat(hasSentLosses()).isFalse();
    assertThat(auditedReleases())
        .isSubsetOf(
            "rows",
            "statistics",
            "request",
            "updates",
            "site-model",
            "vote",
            "mean",
            "model",
            "scores",
            "warnings");
  }

  @ParameterizedTest
  @MethodSource("policies")
  void shouldReleaseNothingNewInARunOfTheDefaultModel(String policy) {
    submitter.declaresSchema = false;
    submitter.settings.remove("run.updates");
    submitter.settings.put("clock.update-rate", "100");

    run(policy);

    assertNothingNew();
  }

  @ParameterizedTest
  @MethodSource("policies")
  void shouldReleaseNothingNewInARunWithAStartModelAndAdam(String policy) {
    submitter.startModel = new float[] {1, 0, 0};
    submitter.settings.put("run.keep-best", "off");
    submitter.settings.put("steps.optimizer", "adam");

    run(policy);

    assertNothingNew();
  }

  @ParameterizedTest
  @MethodSource("policies")
  void shouldReleaseNothingNewUnderDpSgd(String policy) {
    submitter.askForPrivacy();

    run(policy);

    assertNothingNew();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void shouldReleaseOnlyValidationLossesToKeepTheBestModel(
      boolean hasStartModel, boolean releasesScores) {
    if (hasStartModel) {
      submitter.startModel = new float[] {1, 0, 0};
    } else {
      submitter.settings.put("run.patience", "1000");
    }

    run("release.scores = " + releasesScores);

    assertThat(newPaths()).allMatch(path -> path.matches(".*\\.(marks|curve|isComputedHere)\\b.*"));
    assertThat(hasSentLosses()).isEqualTo(releasesScores);
    assertThat(auditedReleases().contains("losses")).isEqualTo(releasesScores);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tabular", "tabular:4", "logistic"})
  void shouldRefuseEveryQuestionThatNeedsTheOwnersOptIn(String model) {
    add("a", "").start();
    List<SiteRequest.Participant> sites =
        Stream.of("a", "b", "c").map(name -> new SiteRequest.Participant(name, "h:1", 0)).toList();
    Map<String, String> settings =
        Map.of(
            "data.target",
            "ill",
            "run.model",
            model,
            "algorithm.name",
            "anchored-gossip",
            "steps.optimizer",
            "adam");
    SiteRequest request =
        SiteRequest.of("id", settings, sites).declaring(MemoryDisk.SCHEMA).withQuorum(3);

    for (Question question :
        List.of(
            new Question.Survey(request),
            new Question.Outline(request),
            new Question.GetHistograms(request),
            new Question.GetHistograms(
                request.withSettings(Map.of("data.target", "ill", "run.model", model))),
            new Question.Proposal(request),
            new Question.Start(SiteCodec.write(request)))) {
      assertThat(submitter.ask("a", question))
          .isInstanceOfSatisfying(
              Answer.Failure.class,
              failure -> assertThat(failure.fault().kind()).isEqualTo(SiteFault.REFUSED));
    }
    assertThat(auditedReleases()).isEmpty();
  }

  @Test
  void shouldNoticeTheNewReleasesOfASiteThatHasOptedIn() {
    submitter.askForTabular();

    run("models = [tabular], release.verdict = true");

    assertThat(newPaths())
        .contains(
            "Histograms",
            "Push.kind",
            "Heartbeat.state.marks.losses",
            "Outcome.curve",
            "Outcome.report.benefit.verdict");
    assertThat(hasSentLosses()).isTrue();
  }
}
