package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.site.Answer;
import dev.starling.site.Question;
import dev.starling.site.SiteState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tries each certificate on the sites a and b, over real TLS. The policies list the submitter
 * alice, but not bob.
 */
@Tag("system")
@Tag("concurrent")
class SiteAdmissionTest {
  private static final String POLICY = "submitters = [alice], min-sites = 2";
  private static final List<String> LONG_RUN =
      List.of(
          "--sites",
          "--target",
          "ill",
          "--seconds",
          "600",
          "--update-rate",
          "200",
          "--patience",
          "100000");

  @TempDir private static Path shared;
  private static Federation sites;

  @TempDir private Path folder;

  @BeforeAll
  static void startSites() throws IOException {
    sites = new Federation(shared);
    sites.certify("bob", "submitter");
    sites.add("a", POLICY);
    sites.add("b", POLICY);
    sites.awaitSites();
  }

  @AfterAll
  static void stopSites() {
    sites.close();
  }

  @Test
  void shouldRefuseARunThatASiteSubmits() {
    assertThat(sites.trainAs("b", Interruption.none(), folder, LONG_RUN).err())
        .contains("refused by rule submitters: the certificate of b is a site's");
  }

  @Test
  void shouldRefuseASubmittersCertificateThatJoinsAsASite() throws IOException {
    sites.writeTables("alice");

    Capture site = Capture.of(sites.nodeCommand("alice").toArray(String[]::new));

    assertThat(site.exit()).isEqualTo(ExitCode.USAGE);
    assertThat(site.err()).contains("refused by rule peers", "is for submitter alice");
  }

  @Test
  void shouldStopARunOnlyForItsSubmitterAndGiveNoOtherCertificateAModelOrScore() throws Exception {
    CompletableFuture<Capture> training = train(Interruption.none());
    String runId = sites.status().runId();
    Question results = new Question.GetOutcome(runId);

    for (String other : List.of("bob", "b")) {
      Capture refused = sites.runAs(other, "stop");
      assertThat(refused.exit()).isEqualTo(ExitCode.FAILED);
      assertThat(refused.err()).contains("refused by rule stop", "its submitter, alice");
      assertThat(refusal(other, "a", new Question.StopRun(""))).contains("rule stop");
      assertThat(refusal(other, "a", results)).contains("rule submitters");
    }
    assertThat(sites.status().runId()).isEqualTo(runId);
    requireStatusWithoutScores(runId);

    assertThat(sites.runAs("alice", "stop").out()).contains("asked run " + runId + " to stop");
    Capture trained = Federation.await(training);
    assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);
    assertThat(folder.resolve("model.npy")).exists();
    // The first site that is told to stop tells the other, which may end before it is told itself.
    assertThat(Stream.concat(sites.audit("a").stream(), sites.audit("b").stream()))
        .filteredOn(entry -> entry.get("run").asString().equals(runId))
        .map(entry -> entry.get("event").asString() + " " + entry.path("from").asString())
        .containsSubsequence("surveyed alice", "proposed alice", "stopped alice");
    assertThat(refusal("bob", "a", results)).contains("rule submitters");
    assertThat(sites.runAs("alice", "stop").out()).contains("no run is in progress");
    assertThat(sites.runAs("bob", "status").out()).contains("no run is active");
  }

  private static void requireStatusWithoutScores(String runId) throws IOException {
    Federation.await(
        "a validation loss",
        () ->
            sites.ask("alice", "a", new Question.GetOutcome(runId))
                    instanceof Answer.Running running
                && running.state().validation().rows() > 0);

    Answer.Status status = (Answer.Status) sites.ask("bob", "a", new Question.GetStatus());
    assertThat(status.states().values())
        .isNotEmpty()
        .allMatch(state -> state.validation().equals(SiteState.Validation.NONE));
    assertThat(sites.runAs("bob", "status").out())
        .contains(runId + ": 2 learners", "updates by the slowest", "pushes/s per learner")
        .doesNotContain("NaN", "accuracy", "loss", "staleness", "required");
    JsonNode json = Federation.json(sites.runAs("bob", "status", "--format", "json"));
    assertThat(json.findValuesAsString("name")).containsExactly("a", "b");
    assertThat(json.at("/run/id").asString()).isEqualTo(runId);
    assertThat(json.at("/nodes/0/updates").asLong()).isGreaterThanOrEqualTo(50);
    assertThat(json.toString()).doesNotContain("NaN", "accuracy", "loss");
  }

  @Test
  void shouldStopARunWhenItsSubmitterIsInterrupted() {
    Interruption interruption = Interruption.none();
    CompletableFuture<Capture> training = train(interruption);

    interruption.request();

    assertThat(Federation.await(training).exit()).isEqualTo(ExitCode.INTERRUPTED);
    assertThat(folder.resolve("model.npy")).exists();
  }

  @Test
  void shouldStopASiteOnlyForItsOwnCertificate() throws Exception {
    sites.add("c", POLICY);
    sites.awaitSites();
    CompletableFuture<Void> end = sites.node("c").ended();

    assertThat(sites.runAs("alice", "stop", "--all-nodes").err()).contains("refused by rule stop");
    for (String other : List.of("alice", "bob", "a")) {
      assertThat(sites.runAs(other, "stop", "--node", "c").err())
          .contains("site c: refused by rule stop");
      assertThat(sites.lastAudited("c")).isEqualTo("refused " + other + " stop");
    }
    assertThat(refusal("c", "c", new Question.StopSite("a")))
        .contains("refused by rule stop: the request is for another site");
    assertThat(end).isNotDone();

    assertThat(sites.runAs("c", "stop", "--node", "c").out()).contains("site c shuts down");
    Federation.await(end);
    assertThat(sites.lastAudited("c")).isEqualTo("stopped c");
    sites.leave("c");
    sites.awaitStatus("c to be forgotten", status -> status.nodes().size() == 2);
  }

  /** Starts a long run as alice, and returns once the sites have made their least steps. */
  private CompletableFuture<Capture> train(Interruption interruption) {
    CompletableFuture<Capture> training =
        Federation.inBackground(() -> sites.trainAs("alice", interruption, folder, LONG_RUN));
    sites.awaitSteps("a", 50, training);
    sites.awaitSteps("b", 50, training);
    return training;
  }

  private static String refusal(String name, String site, Question question) {
    return Federation.fault(sites.ask(name, site, question)).text();
  }
}
