package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteProgress;
import dev.starling.federation.SiteRequest;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.ValidationPoint;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The model {@code tabular} among sites, in virtual time. */
@Tag("compute")
class TabularSitesTest {
  private static final String OPTED_IN = "models = [tabular]";

  @TempDir private Path tables;

  private VirtualFederation federation;
  private ScriptedSubmitter submitter;

  @BeforeEach
  void open() {
    federation = new VirtualFederation(tables, 1);
    // Sends all messages through the codec.
    federation.bytesPerSecond = 1e6;
    submitter = federation.submitter;
    submitter.askForTabular();
  }

  @AfterEach
  void close() {
    federation.close();
  }

  private VirtualSite add(String name, String policy) {
    return federation.addWithNoisyRows(name, policy, 200);
  }

  private void submit(String... policies) {
    for (int i = 0; i < policies.length; i++) {
      add(Character.toString('a' + i), policies[i]).start();
    }
    assertThat(submitter.submit()).isTrue();
  }

  private PooledCurve curve() {
    return submitter.outcomes.get("b").curve().get(0);
  }

  private static List<String> releases(VirtualSite site) {
    return site.disk.audited("event", "released").stream()
        .map(entry -> entry.path("what").asString())
        .toList();
  }

  /** The best possible log loss on these tables is about 0.36, and a constant has 0.69. */
  private void assertOneGoodModelOf(String... names) {
    federation.finish(120);
    assertThat(submitter.means()).hasSameSizeAs(federation.sites());
    assertThat(submitter.means().get(0).sites()).containsExactly(names);
    for (VirtualSite site : federation.sites()) {
      assertThat(site.model()).isEqualTo(submitter.means().get(0).theta());
      assertThat(site.saved().report().together().loss()).isLessThan(0.5);
    }
  }

  private void runUntilTheAnneal() {
    assertThat(
            federation.clock.runUntil(
                () ->
                    federation.site("a").saved().marks().stream()
                        .anyMatch(marks -> marks.anneal().isPresent()),
                60))
        .isTrue();
  }

  @Test
  void shouldEndAfterThePlateauWithTheMeanAtTheLowestPooledLoss() {
    submit(OPTED_IN, OPTED_IN, OPTED_IN);

    assertOneGoodModelOf("a", "b", "c");
    ValidationPoint lowest =
        Collections.min(curve().points(), Comparator.comparingDouble(ValidationPoint::loss));
    assertThat(curve().bestUpdates()).isEqualTo(lowest.updates());
    assertThat(curve().points().get(curve().points().size() - 1).updates())
        .isEqualTo(curve().anneal().untilUpdates());
    assertThat(releases(federation.site("a"))).contains("histograms", "second-moments", "losses");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLetEachSiteCheckTheMeanOfModelsThatDiffer(boolean isMeanAltered) {
    // Without an anneal, the models stay apart.
    submitter.settings.putAll(
        Map.of("run.updates", "60", "steps.schedule", "constant", "steps.size", "0.1"));
    submit(OPTED_IN, OPTED_IN, OPTED_IN);
    // The leader's mean then is not that of the models which the others fetch.
    federation.site("a").alterMessage =
        (to, message) ->
            List.of(
                isMeanAltered && message instanceof RunMessage.FinalModel model
                    ? new RunMessage.FinalModel(
                        model.runId(), new float[model.theta().length], true, true)
                    : message);

    federation.finish(120);

    assertThat(submitter.means()).allMatch(mean -> mean.isReleased() && mean.modelsDiffer());
    assertThat(List.of("b", "c"))
        .allMatch(site -> submitter.outcomes.get(site).mean().isComputedHere() != isMeanAltered);
  }

  @Test
  void shouldGoOnWhenTheLeaderIsKilledDuringTheAnnealAndReturns() {
    submit(OPTED_IN, OPTED_IN, OPTED_IN);
    federation.clock.run(1);
    runUntilTheAnneal();
    Anneal decided = federation.site("a").saved().marks().get(0).anneal();

    federation.site("a").crashFor(8);

    assertOneGoodModelOf("a", "b", "c");
    assertThat(curve().anneal()).isEqualTo(decided);
  }

  @Test
  void shouldEndOnThePlateauWithoutTheLeader() {
    submit(OPTED_IN, OPTED_IN, OPTED_IN, OPTED_IN);
    federation.clock.run(1.5);

    federation.site("a").crashFor(40);

    assertOneGoodModelOf("b", "c", "d");
    assertThat(curve().anneal().isPresent()).isTrue();
  }

  @Test
  void shouldPutALateSiteOnTheScheduleOfTheOthers() {
    VirtualSite late = add("d", OPTED_IN);
    federation.latencyNs = 150_000_000;
    submit(OPTED_IN, OPTED_IN, OPTED_IN);
    federation.clock.run(3);

    late.start();
    federation.finish(120);

    SiteProgress progress = late.saved().progress();
    assertThat(progress.steps()).isPositive();
    assertThat(late.saved().marks().get(0).losses()[0]).isNaN();
    assertThat(progress.meanUpdates()).isGreaterThanOrEqualTo(curve().anneal().untilUpdates() - 2);
    assertThat(late.model()).isEqualTo(federation.site("a").model());
  }

  @Test
  void shouldFollowThePlateauOfTheOthersAtASiteThatReleasesNeitherStatisticsNorScores() {
    submit(OPTED_IN + ", release { statistics = false, scores = false }", OPTED_IN, OPTED_IN);

    assertOneGoodModelOf("a", "b", "c");
    assertThat(curve().anneal().isPresent()).isTrue();
    assertThat(releases(federation.site("a"))).doesNotContain("histograms", "losses", "scores");
  }

  @Test
  void shouldRefuseTabularAndItsHistogramsUntilTheOwnerOptsIn() {
    add("d", "").start();
    submit(OPTED_IN, OPTED_IN, OPTED_IN);
    federation.finish(120);

    Answer answer =
        submitter.ask("d", new Question.GetHistograms(submitter.request.withRunId("other")));

    assertThat(((Answer.Failure) answer).fault().text())
        .contains("rule models", "add tabular to models in site.conf");
    assertThat(releases(federation.site("d"))).isEmpty();
  }

  @Test
  void shouldRefuseToShareSecondMomentsOverPushes() {
    add("a", "").start();
    SiteRequest request =
        request(
            Map.of(
                "run.model",
                "logistic",
                "algorithm.name",
                "anchored-gossip",
                "steps.optimizer",
                "adam"));

    Answer answer = submitter.ask("a", new Question.Survey(request));

    assertThat(((Answer.Failure) answer).fault().text())
        .contains("rule run-keys", "--model tabular");
  }

  @Test
  void shouldTrainForAStatedLengthWithoutValidationRows() {
    submitter.settings.put("run.updates", "150");
    submit(OPTED_IN, OPTED_IN, OPTED_IN);

    assertOneGoodModelOf("a", "b", "c");
    assertThat(federation.site("a").report().path("trainRows").asInt()).isEqualTo(200);
    assertThat((steps("a") + steps("b") + steps("c")) / 3.0).isBetween(150.0, 155.0);
    assertThat(releases(federation.site("a"))).doesNotContain("losses");
  }

  private int steps(String site) {
    return federation.site(site).report().path("steps").asInt();
  }

  @Test
  void shouldShareAStatedLengthSoThatASlowSiteDoesNotTrainOnAlone() {
    submitter.settings.put("run.updates", "150");
    VirtualSite slow = add("c", OPTED_IN);
    slow.slowdown = 5;
    slow.start();
    submit(OPTED_IN, OPTED_IN);

    assertOneGoodModelOf("a", "b", "c");
    assertThat(steps("c")).isLessThan(150);
    assertThat((steps("a") + steps("b") + steps("c")) / 3.0).isBetween(150.0, 155.0);
  }

  @Test
  void shouldEndItsRunAlthoughAPeerSendsGarbledFrames() {
    Random random = federation.random;
    submit(OPTED_IN, OPTED_IN, OPTED_IN);
    federation.site("c").alterMessage =
        (to, message) -> {
          if (!(message instanceof RunMessage.Push push)) {
            return List.of(message);
          }
          byte[] values =
              new byte[random.nextBoolean() ? push.values().length : random.nextInt(9000)];
          random.nextBytes(values);
          FrameKind kind = FrameKind.values()[random.nextInt(FrameKind.values().length)];
          return List.of(
              push.with().kind(kind.name()).values(values).offset(random.nextInt(-1, 4)).build(),
              push);
        };

    federation.finish(2000);

    assertThat(federation.site("a").disk.audited("event", "error")).isEmpty();
    assertThat(federation.site("a").disk.audited("event", "ended")).hasSize(1);
  }

  /** Makes a site tell another loss at each mark. */
  private void alterLosses(String site, IntToDoubleFunction lossAtMark) {
    federation.site(site).alterMessage =
        (to, message) -> {
          if (!(message instanceof RunMessage.Heartbeat beat) || beat.state().marks().isEmpty()) {
            return List.of(message);
          }
          PooledValidation.State marks = beat.state().marks().get(0);
          float[] losses = new float[marks.losses().length];
          for (int mark = 0; mark < losses.length; mark++) {
            losses[mark] =
                marks.hasModelAt(mark) ? (float) lossAtMark.applyAsDouble(mark) : Float.NaN;
          }
          PooledValidation.State altered =
              new PooledValidation.State(
                  marks.rows(), losses, marks.pooledMarks(), marks.bestMark(), marks.anneal());
          return List.of(beat.withState(beat.state().withMarks(List.of(altered))));
        };
  }

  @Test
  void shouldReleaseNoBestModelOfFewerStepsThanThePolicyRequires() {
    String policy = OPTED_IN + ", min-steps = 60";
    submit(policy, policy, policy);
    alterLosses("c", mark -> mark + 1);

    federation.finish(120);

    // The loss only rises, so the first model that may be released is the best.
    assertThat(curve().bestUpdates())
        .isEqualTo(curve().points().get(0).updates())
        .isBetween(60L, 100L);
    assertThat(submitter.means().get(0).sites()).containsExactly("a", "b", "c");
  }

  @Test
  void shouldNotHoldTheLastLossOfAnAbsentSiteAgainstLaterModels() {
    submitter.settings.put("steps.size", "0.002");
    submit(OPTED_IN, OPTED_IN, OPTED_IN, OPTED_IN);
    alterLosses("d", mark -> mark < 2 ? 0.7 : 50);
    federation.clock.runUntil(
        () ->
            federation.site("d").hasEntered()
                && federation.site("d").saved().marks().stream()
                    .anyMatch(marks -> marks.losses().length > 3),
        60);

    federation.site("d").crashFor(40);

    federation.finish(120);
    assertThat(curve().bestUpdates()).isGreaterThan(100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"steps.tau=4", "clock.kind=paced"})
  void shouldSurveyARunOfTheDefaultModelAlsoIfThePolicyNamesTabularFirst(String setting) {
    add("a", "models = [tabular, logistic]").start();
    String[] parts = setting.split("=", -1);

    Answer answer =
        submitter.ask(
            "a", new Question.Survey(request(Map.of("data.target", "ill", parts[0], parts[1]))));

    assertThat(answer).isInstanceOf(Answer.Holdings.class);
  }

  private static SiteRequest request(Map<String, String> settings) {
    return SiteRequest.of(
        "id",
        settings,
        Stream.of("a", "b", "c")
            .map(name -> new SiteRequest.Participant(name, name + ":1", 0))
            .toList());
  }
}
