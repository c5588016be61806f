package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs among more sites than the seeded schedules have, in virtual time. */
class ManySitesTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 1);

  @TempDir private Path tables;
  private VirtualFederation federation;
  private ScriptedSubmitter submitter;

  @BeforeEach
  void open() throws IOException {
    System.out.println("seed " + SEED);
    MemoryDisk.writeTables(tables);
    federation = new VirtualFederation(tables, SEED);
    submitter = federation.submitter;
    submitter.skipsQuestions = true;
  }

  @AfterEach
  void close() {
    federation.close();
  }

  private static List<String> names(int sites) {
    return IntStream.range(0, sites).mapToObj("s%03d"::formatted).toList();
  }

  private void submit(int sites, String policy) {
    names(sites).forEach(name -> federation.add(name, policy).start());
    assertThat(submitter.submit()).isTrue();
  }

  private void finishWithRestarts(int sites) {
    submit(sites, "");
    List<VirtualSite> all = federation.sites();
    for (int restart = 0; restart < 2 + sites / 16; restart++) {
      // The first site leads.
      VirtualSite site = all.get(restart == 0 ? 0 : federation.random.nextInt(sites));
      double downSeconds = federation.random.nextDouble(0.5, 3);
      federation.clock.after(federation.random.nextDouble(1, 6), () -> site.crashFor(downSeconds));
    }

    federation.finish(60);

    assertThat(submitter.means()).hasSize(sites);
    assertThat(submitter.means().stream().map(FinalMix::sha256).distinct()).hasSize(1);
    assertThat(submitter.means().get(0).sites()).isEqualTo(names(sites));
  }

  @Test
  void shouldAgreeOnOneMeanOfSixteenSitesWithRestarts() {
    finishWithRestarts(16);
  }

  @Test
  @Tag("long")
  void shouldAgreeOnOneMeanOfTheMostSitesWithRestarts() {
    finishWithRestarts(SiteRequest.MAX_SITES);
  }

  @Test
  void shouldSendEachOfFifteenPeersFourHeartbeatsInThreeSeconds() {
    submit(16, "");
    federation.clock.run(3);
    List<RunMessage> sent = new ArrayList<>();
    federation.onSend = (site, message) -> sent.add(message);

    federation.clock.run(3);

    assertThat(sent).filteredOn(RunMessage.Heartbeat.class::isInstance).hasSize(16 * 15 * 4);
  }

  @Test
  void shouldNotPauseASiteThatReachesManyOthersOnlyThroughOne() {
    submit(16, "");
    List<VirtualSite> all = federation.sites();
    VirtualSite remote = all.get(15);
    all.subList(1, 15).forEach(other -> federation.cutLink(remote, other, 60));
    federation.clock.run(3);
    long waitedNs = remote.saved().progress().waitedNs();

    federation.clock.run(7);

    assertThat(remote.saved().progress().waitedNs()).isEqualTo(waitedNs);
    federation.finish(60);
    assertThat(remote.monitor.steps).isEqualTo(submitter.updates());
  }

  @Test
  void shouldRefuseTheFirstQuestionOfARunWithTooManySites() {
    federation.add("s000", "").start();
    List<SiteRequest.Participant> sites =
        names(SiteRequest.MAX_SITES + 1).stream()
            .map(name -> new SiteRequest.Participant(name, name + ":1", 0))
            .toList();

    Answer answer =
        submitter.ask("s000", new Question.Survey(SiteRequest.of("id", submitter.settings, sites)));

    assertThat(answer.toString()).contains("at most 128 sites, not 129", "--only-sites");
  }
}
