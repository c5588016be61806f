package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.admission.Credentials;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.joining.DownedWhileJoining;
import dev.starling.cluster.membership.NodeEnd;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.site.SiteCalls;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tries each certificate on the sites a, which coordinates, and b, over real TLS. The policies list
 * the submitter alice, but not bob.
 */
@Tag("system")
class SiteAdmissionTest {
  private static final String POLICY = "submitters = [alice], min-sites = 2";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> LONG_RUN =
      List.of("--sites", "--target", "ill", "--seconds", "600");

  @TempDir private static Path shared;
  private static Federation sites;
  private static ClusterClient bob;

  @TempDir private Path folder;

  @BeforeAll
  static void startSites() throws IOException {
    sites = new Federation(shared);
    sites.certify("bob", "submitter");
    sites.add("a", POLICY);
    sites.add("b", POLICY);
    sites.awaitSites();
    bob = sites.connect("bob");
  }

  @AfterAll
  static void stopSites() {
    bob.close();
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
    String directory = sites.of("alice").toString();

    Capture site =
        Capture.of(
            "node",
            "--site",
            directory,
            "--bind",
            "127.0.0.1",
            "--port",
            "0",
            "--join",
            sites.address("a"));

    assertThat(site.exit()).isEqualTo(ExitCode.USAGE);
    assertThat(site.err()).contains("refused by rule peers", "is for submitter alice");
    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(() -> joinAsAlice(""))
        .withMessageContaining("no certificate with the role site");
  }

  @Test
  void shouldRemoveAMemberWithASubmittersCertificateThatIgnoresTheRefusal() throws Exception {
    try (ClusterNode member =
        joinAsAlice("akka.cluster.configuration-compatibility-check.enforce-on-join = off")) {
      assertThat(await(member.whenEnded().toCompletableFuture())).isEqualTo(NodeEnd.TAKEN_FOR_DEAD);
    } catch (DownedWhileJoining sooner) {
      // The sites removed the member before it saw itself as up.
    }

    sites.await(
        "the removal",
        status ->
            status.nodes().size() == 2
                && (auditText("a") + auditText("b")).contains("without the certificate of a site"));
  }

  @Test
  void shouldStopARunOnlyForItsSubmitterAndGiveNoOtherCertificateAModel() throws Exception {
    CompletableFuture<Capture> training = train(Interruption.none());
    String runId = bob.status().runId();

    bob.endRun(runId);
    bob.endRun("");
    bob.stopNodes("");
    for (String other : List.of("bob", "b")) {
      Capture refused = sites.stopAs(other);
      assertThat(refused.exit()).isEqualTo(ExitCode.FAILED);
      assertThat(refused.err()).contains("refused by rule stop", "its submitter, alice");
    }
    assertThat(bob.status().runId()).isEqualTo(runId);
    assertThat(refusal("alice", new SiteMessage.GetTicket(runId))).contains("rule peers");

    assertThat(sites.stopAs("alice").out()).contains("asked run " + runId + " to stop");
    Capture trained = await(training);
    assertThat(trained.exit()).as(trained.err()).isEqualTo(ExitCode.OK);
    assertThat(folder.resolve("model.npy")).exists();
    assertThat(sites.audit("b"))
        .filteredOn(entry -> entry.get("run").asText().equals(runId))
        .map(entry -> entry.get("event").asText() + " " + entry.path("from").asText())
        .containsSubsequence("surveyed alice", "proposed alice", "stopped alice");
    assertThat(refusal("alice", new SiteMessage.GetFinalModel(runId, List.of())))
        .contains("rule peers");
    assertThat(refusal("bob", new SiteMessage.GetOutcome(runId))).contains("rule submitters");
  }

  @Test
  void shouldStopARunWhenItsSubmitterIsInterrupted() throws Exception {
    Interruption interruption = Interruption.none();
    CompletableFuture<Capture> training = train(interruption);

    interruption.request();

    assertThat(await(training).exit()).isEqualTo(ExitCode.INTERRUPTED);
    assertThat(folder.resolve("model.npy")).exists();
  }

  @Test
  void shouldStopASiteOnlyForItsOwnCertificate() throws Exception {
    sites.add("c", POLICY);
    sites.awaitSites();
    CompletableFuture<NodeEnd> end = sites.node("c").whenEnded().toCompletableFuture();

    bob.stopNodes("c");
    sites.await("the refusal", status -> auditText("c").contains("leave is not signed"));
    assertThat(sites.stopAs("alice", "--all-nodes").err()).contains("refused by rule stop");
    for (String other : List.of("alice", "a")) {
      assertThat(sites.stopAs(other, "--node", "c").err()).contains("site c: refused by rule stop");
    }
    assertThat(callsAs("c").stopSite(sites.address("c"), "a").join())
        .contains("refused by rule stop: the request is for another site");
    assertThat(end).isNotDone();

    assertThat(sites.stopAs("c", "--node", "c").out()).contains("node c has left");
    assertThat(await(end)).isEqualTo(NodeEnd.LEFT);
    List<JsonNode> audit = sites.audit("c");
    assertThat(audit.get(audit.size() - 1).get("event").asText()).isEqualTo("stopped");
    sites.forget("c");
  }

  /** Starts a long run as alice, and returns once the sites have made their least steps. */
  private CompletableFuture<Capture> train(Interruption interruption) {
    CompletableFuture<Capture> training =
        CompletableFuture.supplyAsync(() -> sites.trainAs("alice", interruption, folder, LONG_RUN));
    sites.await(
        "training",
        status ->
            training.isDone()
                || (!status.runId().isEmpty()
                    && status.progress().stream().anyMatch(now -> now.updatesMean() >= 50)));
    assertThat(training.getNow(null)).isNull();
    return training;
  }

  private static ClusterNode joinAsAlice(String akka) {
    return ClusterNode.start(
        sites.settings("alice", ConfigFactory.parseString(akka)),
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }

  private static SiteCalls callsAs(String name) {
    return bob.sites(Credentials.of(TlsSettings.in(sites.of(name))));
  }

  private static String refusal(String name, SiteMessage.Question question) {
    return callsAs(name).ask(sites.address("a"), question, TIMEOUT).join().refusal();
  }

  private static String auditText(String site) {
    try {
      return Files.readString(sites.of(site).resolve("audit.jsonl"));
    } catch (IOException notYet) {
      return "";
    }
  }

  private static <T> T await(CompletableFuture<T> future) throws Exception {
    return future.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }
}
