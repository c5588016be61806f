package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteProgress;
import dev.starling.policy.SitePolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Outages of known kinds, in virtual time. A run takes about 20 s unless it has to wait. */
@Tag("compute")
class SiteOutagesTest {
  private static final int UPDATES = 80;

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
    submitter.settings.put("run.updates", Integer.toString(UPDATES));
  }

  @AfterEach
  void close() {
    federation.close();
  }

  /** Starts a run among the sites, and lets it train for 5 s. */
  private void train(String names, String policy) {
    federation.start(names, policy);
    assertThat(submitter.submit()).isTrue();
    clock.run(5);
  }

  private VirtualSite site(String name) {
    return federation.site(name);
  }

  private List<Long> steps() {
    return federation.sites().stream().map(site -> site.monitor.steps).toList();
  }

  /** Lets b, c and d make their updates, and requires that they lose no time because of a. */
  private void runUntilTheOthersEnd() {
    assertThat(
            clock.runUntil(() -> steps().stream().skip(1).allMatch(steps -> steps == UPDATES), 25))
        .isTrue();
    clock.run(3);
    assertThat(site("b").saved().progress().waitedNs()).isLessThan(VirtualClock.nanos(1));
  }

  private void assertOneModelOf(String... names) {
    federation.finish(60);
    assertThat(submitter.means()).hasSameSizeAs(federation.sites());
    FinalMix mean = submitter.means().get(0);
    assertThat(mean.sites()).containsExactly(names);
    federation.sites().forEach(site -> assertThat(site.model()).isEqualTo(mean.theta()));
  }

  @Test
  void shouldValidateOnTheSameRowsAfterARestart() {
    // The model stands still, so its loss depends only on the rows.
    submitter.settings.putAll(Map.of("run.patience", "1000", "steps.size", "1e-12"));
    submitter.startModel = new float[] {1, -1, 0};
    train("abc", "min-count = 2, min-rows = 20");
    double before = site("a").gauges().validation().loss();

    site("a").crashFor(1);
    clock.run(5);

    assertThat(before).isFinite();
    assertThat(site("a").gauges().validation().loss()).isCloseTo(before, within(1e-6));
  }

  @Test
  void shouldEndOnTimeWithoutTheFirstSite() {
    train("abcd", "");
    site("a").crash();

    runUntilTheOthersEnd();

    assertThat(submitter.outcomes).containsOnlyKeys("b", "c", "d");
    assertThat(submitter.means()).hasSize(3);
    site("a").start();
    assertOneModelOf("b", "c", "d");
  }

  @Test
  void shouldTakeNoStepWhileTwoOfThreeSitesAreCutOff() {
    train("abc", "");
    federation.cutOff(List.of(site("b")), 30);
    federation.cutOff(List.of(site("c")), 30);
    clock.run(3);
    List<Long> before = steps();

    clock.run(26.9);

    assertThat(steps()).isEqualTo(before);
    assertOneModelOf("a", "b", "c");
    assertThat(steps()).containsOnly((long) UPDATES);
    assertThat(site("a").saved().progress().waitedNs() / 1e9).isCloseTo(28, within(1.0));
  }

  @Test
  void shouldDecideAlthoughTwoLeadersHaveSplitTheVotes() {
    train("abcd", "");
    Set<String> proposers = new HashSet<>();
    federation.onSend =
        (sender, message) -> {
          if (message instanceof RunMessage.Heartbeat heartbeat
              && !heartbeat.state().vote().isEmpty()) {
            if (sender.equals(site("a")) && proposers.add("a")) {
              federation.cutLink(site("a"), site("b"), 25);
              federation.cutLink(site("a"), site("d"), 25);
              federation.cutLink(site("a"), site("c"), 12);
            } else if (sender.equals(site("b")) && proposers.add("b")) {
              federation.cutLink(site("c"), site("b"), 20);
              federation.cutLink(site("c"), site("d"), 20);
            }
          }
        };

    List<Integer> split = List.of(4, 3, 4, 3);
    assertThat(
            clock.runUntil(
                () ->
                    federation.sites().stream()
                        .map(site -> site.saved().vote().sites().size())
                        .toList()
                        .equals(split),
                60))
        .isTrue();

    assertOneModelOf("a", "b", "c", "d");
  }

  @Test
  void shouldSpendNoBudgetDuringAnOutage() {
    submitter.askForPrivacy();
    train("abc", "privacy { epsilon = 1, delta = 1e-5 }");
    federation.cutOff(List.of(site("c")), 25);
    clock.run(3);
    long charged = site("a").disk.chargedSteps;

    clock.run(21.9);

    assertThat(site("a").disk.chargedSteps).isEqualTo(charged).isLessThan(UPDATES / 2);
    assertOneModelOf("a", "b", "c");
    assertThat(steps()).containsOnly((long) UPDATES);
    assertThat(site("c").disk.ledger().spent().epsilon(1e-5)).isBetween(0.9, 1.0);
  }

  @Test
  void shouldKeepModelAndReportAtEverySiteWhenTheWaitEnds() {
    train("abc", "");
    federation.cutOff(List.of(site("c")), 1000);

    clock.run(submitter.waitSeconds);
    assertThat(submitter.outcomes).isEmpty();
    federation.finish(5);

    assertThat(submitter.means()).isEmpty();
    for (VirtualSite site : federation.sites()) {
      assertThat(site.model()).hasSize(3);
      assertThat(site.report().path("withheld").asString())
          .contains("wait of 60 s", "fewer than 3 sites");
      assertThat(site.report().at("/together/rows").asInt()).isEqualTo(MemoryDisk.ROWS);
      assertThat(site.disk.audited("event", "ended")).hasSize(1);
    }
  }

  @Test
  void shouldListALostSiteInTheReportsOfTheOthers() {
    train("abcd", "");
    site("d").crash();

    clock.run(30);

    JsonNode lost = site("a").report().at("/sites/3");
    assertThat(lost.path("site").asString()).isEqualTo("d");
    assertThat(lost.path("steps").asLong()).isCloseTo(site("d").monitor.steps, within(2L));
    assertThat(lost.at("/exchanges/sent").asLong()).isPositive();
    assertThat(lost.path("absences").findValuesAsString("returned")).containsExactly("false");
    assertThat(site("a").report().at("/sites/1/absences")).isEmpty();
  }

  @Test
  void shouldGiveAReturningSiteTheModelAndThePositionOfItsPeers() {
    submitter.settings.put("run.updates", "160");
    train("abcd", "");
    site("d").crashFor(20);
    float[] stale = site("d").saved().theta();

    clock.run(20 + 3);

    float[] peers = site("a").saved().theta();
    assertThat(distance(site("d").saved().theta(), peers)).isLessThan(distance(stale, peers) / 3);
    assertOneModelOf("a", "b", "c", "d");
    // The site skips the 80 or so updates that its peers have made meanwhile.
    assertThat(site("d").monitor.steps).isBetween(60L, 100L);
    assertThat(site("a").report().at("/sites/3/absences").findValuesAsString("returned"))
        .containsExactly("true");
  }

  private static double distance(float[] one, float[] other) {
    return IntStream.range(0, one.length).mapToDouble(i -> Math.abs(one[i] - other[i])).sum();
  }

  @Test
  void shouldFinishOnBothSidesOfASplitThatLeavesEachAQuorum() {
    train("abcd", "min-sites = 2");

    federation.cutOff(List.of(site("a"), site("c")), 1000);
    federation.finish(30);

    assertThat(submitter.means().stream().map(FinalMix::sites).distinct())
        .containsExactly(List.of("a", "c"), List.of("b", "d"));
  }

  @Test
  void shouldGoOnAfterAllSitesRestartAtOnce() {
    train("abc", "");

    federation.sites().forEach(site -> site.crashFor(10));

    assertOneModelOf("a", "b", "c");
    // A site repeats at most the 2 s since it last saved its model.
    assertThat(steps()).allMatch(steps -> steps >= UPDATES && steps <= UPDATES + 9);
  }

  @Test
  void shouldGiveTheResultsOfTheOthersWhileOneDiskIsFull() {
    train("abcd", "");
    site("a").fillDiskFor(40);

    runUntilTheOthersEnd();

    assertThat(submitter.outcomes).containsOnlyKeys("b", "c", "d");
    assertThat(submitter.means()).hasSize(3);
    assertThat(submitter.faults).containsOnlyKeys("a");
    assertThat(submitter.faults.get("a").kind()).isEqualTo(SiteFault.DISK);
    assertOneModelOf("b", "c", "d");
  }

  @Test
  void shouldApplyAStricterPolicyToALaterFetch() {
    train("abc", "");
    assertOneModelOf("a", "b", "c");

    assertThat(fetchUnder("").report().together().rows()).isEqualTo(MemoryDisk.ROWS);
    assertThat(fetchUnder("release.scores = false").report().together().rows()).isZero();
    assertThat(fetchUnder("min-sites = 4").mean().withheld()).contains("min-sites");
    assertThat(fetchUnder("privacy { epsilon = 1, delta = 1e-5 }").mean().theta()).isEmpty();
  }

  private Answer.Outcome fetchUnder(String policy) {
    site("a").crash();
    site("a").policy = SitePolicy.parse(policy);
    site("a").start();
    return (Answer.Outcome) submitter.ask("a", new Question.GetOutcome(VirtualFederation.RUN));
  }

  @Test
  void shouldQuantizeAndPushLessOftenOnASlowLink() {
    SiteProgress fast = trainLargeModel(100e6);
    federation.close();
    open();
    SiteProgress slow = trainLargeModel(50e3);

    assertThat(slow.bits()).isBetween(1, 8);
    assertThat(slow.pushesSent()).isPositive().isLessThan(fast.pushesSent() / 3);
  }

  /** Trains 20,301 parameters, and returns the progress of the first site. */
  private SiteProgress trainLargeModel(double bytesPerSecond) {
    federation.bytesPerSecond = bytesPerSecond;
    submitter.settings.putAll(
        Map.of("run.model", "mlp:140,140", "run.updates", "200", "clock.update-rate", "20"));
    train("abc", "");
    assertOneModelOf("a", "b", "c");
    for (VirtualSite site : federation.sites()) {
      assertThat(site.saved().sites()).allMatch(other -> other.absences().isEmpty());
      assertThat(site.saved().progress().waitedNs()).isLessThan(VirtualClock.nanos(1));
    }
    return site("a").saved().progress();
  }
}
