package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteFault;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** What a site verifies, in virtual time. A run takes 10 s unless it has to wait. */
@Tag("compute")
class SiteTrustTest {
  private static final String BUDGET = "privacy { epsilon = 1, delta = 1e-5 }";
  private static final Question FETCH = new Question.GetOutcome(VirtualFederation.RUN);

  @TempDir private static Path tables;

  private VirtualFederation federation;
  private ScriptedSubmitter submitter;
  private VirtualClock clock;

  @BeforeAll
  static void writeTables() throws IOException {
    MemoryDisk.writeTables(tables);
  }

  @BeforeEach
  void open() {
    federation = new VirtualFederation(tables, 1);
    submitter = federation.submitter;
    clock = federation.clock;
  }

  @AfterEach
  void close() {
    federation.close();
  }

  private VirtualSite site(String name) {
    return federation.site(name);
  }

  private void submit(String names, String policy) {
    federation.start(names, policy);
    assertThat(submitter.submit()).isTrue();
  }

  private void begin(Misbehaviour kind, String name) {
    federation.faulty = site(name);
    kind.begin(site(name), federation);
  }

  private void assertOneModelOf(String... names) {
    federation.finish(200);
    ModelChoice choice = submitter.fetch();
    assertThat(choice.holders()).contains(names);
    assertThat(Misbehaviour.isForged(choice.chosen().orElseThrow().mean().theta())).isFalse();
  }

  @Test
  void shouldTrainAndDecideThroughOneSiteWhileTheOtherTwoHaveNoLink() {
    submit("abc", "");
    federation.cutLink(site("a"), site("c"), 1000);

    clock.run(15);

    assertThat(submitter.means()).hasSize(3);
    assertThat(federation.sites()).allMatch(site -> site.monitor.steps == 40);
    assertOneModelOf("a", "b", "c");
  }

  @Test
  void shouldSpendNoBudgetOnOnePeersClaimOfAQuorum() {
    submitter.askForPrivacy();
    submitter.settings.put("run.updates", "200");
    submit("abc", BUDGET);
    federation.cutLink(site("a"), site("c"), 1000);
    begin(Misbehaviour.CLAIMS_QUORUM, "b");
    clock.run(5);
    assertThat(site("a").monitor.steps).isPositive();
    site("c").crash();
    clock.run(5);
    long steps = site("a").monitor.steps;

    clock.run(30);

    assertThat(site("a").monitor.steps).isEqualTo(steps);
  }

  @ParameterizedTest
  @EnumSource(names = {"DECLARES_MEAN", "DECLARES_WITHHELD_MEAN", "PROPOSES_FORGED_MEAN"})
  void shouldFinishWithoutASiteThatForgesTheMean(Misbehaviour kind) {
    submit("abcd", "");
    begin(kind, "a");

    assertOneModelOf("b", "c", "d");
  }

  @Test
  void shouldReleaseNoMeanIfTheLeaderSendsEachSiteAnother() {
    submit("abc", "");
    begin(Misbehaviour.EQUIVOCATES, "a");

    federation.finish(200);

    assertThat(submitter.means()).isEmpty();
    assertThat(submitter.outcomes.get("b").mean().withheld()).contains("did not agree");
  }

  @Test
  void shouldGiveALateSiteTheMeanFromOnePeerThatHasTheSignedVotes() {
    submit("abcd", "");
    clock.run(5);
    site("d").crash();
    clock.run(15);
    site("a").crash();
    site("b").crash();

    site("d").start();
    clock.run(3);

    assertThat(submitter.outcomes.get("d").mean().theta())
        .isNotEmpty()
        .isEqualTo(site("c").model());
  }

  @Test
  void shouldCountNoUnsignedVoteAndSignOneThatItHasStoredUnsigned() {
    submit("abc", "");
    List<String> names = List.of("a", "b", "c");
    for (String name : names) {
      site(name).alterMessage =
          (to, message) ->
              List.of(
                  message instanceof RunMessage.Heartbeat beat
                      ? beat.withVotes(List.of())
                      : message instanceof RunMessage.Mean mean
                          ? new RunMessage.Mean(
                              mean.runId(), mean.mix(), mean.isDecided(), List.of())
                          : message);
    }

    clock.run(13);
    assertThat(submitter.means()).isEmpty();

    for (String name : names) {
      site(name).crash();
      site(name).disk.edit("runs/run/state.json", SiteTrustTest::ofRelease);
      site(name).alterMessage = (to, message) -> List.of(message);
      site(name).start();
    }
    clock.run(10);

    assertThat(submitter.means()).hasSize(3);
  }

  @Test
  void shouldTellEverySitesReasonAtOnceIfTheLeaderWithholdsTheMean() {
    submit("abcde", "");
    clock.run(1);

    submitter.stop();
    clock.run(4);

    assertThat(submitter.outcomes.values())
        .hasSize(5)
        .allMatch(outcome -> outcome.mean().withheld().contains("rule min-steps"));
  }

  @Test
  void shouldJoinNoRunOnOnePeersReplayOfItsTicket() {
    submitter.askForPrivacy();
    submit("ab", "min-sites = 2");
    federation.finish(20);
    VirtualSite victim = federation.add("c", "min-sites = 2, " + BUDGET);
    victim.start();
    String run = VirtualFederation.RUN;

    for (int second = 0; second < 10; second++) {
      for (RunMessage message :
          List.of(
              new RunMessage.Invitation(run),
              new RunMessage.Offer(run, ScriptedSubmitter.NAME, submitter.request.outline()),
              new RunMessage.Ticket(run, SiteCodec.write(submitter.request)))) {
        federation.send(site("a"), victim, message);
        clock.run(0.3);
      }
    }

    assertThat(victim.hasEntered()).isFalse();
    assertThat(victim.disk.auditEntries).isEmpty();
    assertThat(victim.disk.ledger().firstRowCount()).isEmpty();
    assertThat(federation.trace()).contains("joins once two of the run's sites invite it");
  }

  @ParameterizedTest
  @CsvSource({"5, true", "61, false"})
  void shouldJoinOnOnePeersWordOnlyWithinTheWaitAfterItsOwnConsent(int seconds, boolean joins) {
    submit("ab", "min-sites = 2");
    submitter.skipsStartOf = "b";
    site("b").crash();
    clock.run(0.5);
    site("a").crash();
    clock.run(seconds);

    site("a").start();
    site("b").start();
    clock.run(10);

    assertThat(site("a").hasEntered()).isTrue();
    assertThat(site("b").hasEntered()).isEqualTo(joins);
  }

  @Test
  void shouldStartARunOnlyForTheSubmitterWhoSignedIt() {
    submit("abc", "");
    List<Answer> answers = new ArrayList<>();

    site("a")
        .ask(
            Caller.submitter("bob"),
            new Question.Start(SiteCodec.write(submitter.request)),
            answers::add);
    clock.run(1);

    assertThat(answers).singleElement().asString().contains("only the submitter who has signed");
  }

  private SiteFault faultAfter(String file, UnaryOperator<String> change) {
    submit("abc", "");
    federation.finish(20);
    site("a").disk.edit("runs/run/" + file, change);
    return submitter.ask("a", FETCH) instanceof Answer.Failure failure
        ? failure.fault()
        : SiteFault.NONE;
  }

  private static String withZeros(String state) {
    return state.replaceAll("\"theta\":\"[^\"]+\"", "\"theta\":\"AAAAAAAAAAAAAAAA\"");
  }

  /** Returns a state without the keys that Starling 0.4 does not write. */
  private static String ofRelease(String state) {
    ObjectNode json = (ObjectNode) MemoryDisk.parse(state);
    json.remove(List.of("format", "votes", "modelsSha256"));
    ((ObjectNode) json.get("report")).remove("modelSha256");
    return json.toString();
  }

  @Test
  void shouldNoticeZerosInItsStoredModel() {
    assertThat(faultAfter("state.json", SiteTrustTest::withZeros).toString())
        .contains("kind=damaged", "runs/run/state.json is damaged", "SHA-256");
  }

  @Test
  void shouldNoticeZerosInAModelThatItStoredWithoutAChecksum() {
    assertThat(faultAfter("state.json", state -> withZeros(ofRelease(state))).toString())
        .contains("kind=damaged", "state.json and model.npy hold different models");
  }

  @Test
  void shouldServeARunThatItStoredWithoutAChecksum() {
    assertThat(faultAfter("state.json", SiteTrustTest::ofRelease)).isEqualTo(SiteFault.NONE);
    assertThat(submitter.fetch().holders()).containsExactly("a", "b", "c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldServeTheModelAndWarnIfOnlyItsCopyForPredictionsIsDamaged(boolean isUnreadable) {
    submit("abc", "");
    federation.finish(20);
    site("a").model()[0] = 0;
    site("a").disk.areModelsUnreadable = isUnreadable;

    Answer.Outcome outcome = (Answer.Outcome) submitter.ask("a", FETCH);

    assertThat(outcome.mean().theta()).isEqualTo(site("b").model());
    assertThat(outcome.warnings()).anyMatch(line -> line.contains("model.npy is damaged"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"request.json", "state.json"})
  void shouldNameBothFormatsOfAFileThatItCannotRead(String file) {
    assertThat(faultAfter(file, any -> "{\"format\":99}").toString())
        .contains("kind=unknown-format", file + " has format 99", "reads format 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"request.json", "state.json"})
  void shouldIgnoreKeysThatALaterBuildHasAddedToAFile(String file) {
    assertThat(faultAfter(file, json -> "{\"later\":[1]," + json.substring(1)))
        .isEqualTo(SiteFault.NONE);
  }

  @Test
  void shouldReadTheSavedResultOrRejectAnyGarbledState() {
    long seed = 66;
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    submit("abc", "");
    federation.finish(20);
    MemoryDisk disk = site("a").disk;
    byte[] intact = disk.read(Misbehaviour.STATE_FILE).orElseThrow();
    int rejected = 0;

    for (int i = 0; i < 2000; i++) {
      disk.write(Misbehaviour.STATE_FILE, SiteCodecTest.garble(intact, random));
      try {
        assertThat(site("a").saved().result().theta()).isEqualTo(site("b").model());
      } catch (UnusableFileException damaged) {
        rejected++;
      }
    }

    assertThat(rejected).isBetween(500, 1900);
  }

  @Test
  void shouldMeasureItsStalenessAndKeepItsValidationScoresForItsOwnMetrics() {
    submitter.settings.put("run.patience", "1000");
    submit("abc", "");

    clock.run(5);

    SiteGauges gauges = site("a").gauges();
    assertThat(gauges.stalenessSteps()).isBetween(0.01, 10.0);
    assertThat(gauges.stalenessUpdates()).isPositive().isLessThanOrEqualTo(gauges.stalenessSteps());
    assertThat(gauges.predictedUpdates()).isPositive();
    assertThat(gauges.validation().loss()).isPositive();
  }

  @Test
  void shouldSayThatItsLearnerHasDiverged() {
    submitter.settings.putAll(Map.of("run.model", "mlp:8,8", "steps.size", "1e30"));
    submit("abc", "");
    Set<String> diverged = new TreeSet<>();
    federation.onSend =
        (sender, message) -> {
          if (message instanceof RunMessage.Heartbeat beat && beat.state().hasDiverged()) {
            diverged.add(sender.name);
          }
        };

    federation.finish(60);

    assertThat(diverged).containsExactly("a", "b", "c");
  }
}
