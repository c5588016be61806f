package dev.starling.cluster.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.starling.baseline.LocalOnlyBaseline;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.SiteCertificates;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Site a, without a node, in a run that a, b and c start and that d may join. */
class SiteRunTest {
  private static final List<String> SITES = List.of("a", "b", "c");
  private static final int ROWS = 40;
  private static final String SCHEMA =
      """
      {"format": 2,
       "features": [{"name": "age", "range": [30, 65]}],
       "target": {"name": "ill", "classes": ["no", "yes"]}}
      """;

  @TempDir private static Path certificates;
  private static TlsSettings tls;

  @TempDir private Path directory;
  private SiteRun run;

  @BeforeAll
  static void certify() throws GeneralSecurityException {
    tls = new SiteCertificates(certificates).issue("a", Role.SITE);
  }

  @BeforeEach
  void propose() throws IOException {
    String table = "age,ill\n" + "35,no\n60,yes\n".repeat(ROWS / 2);
    Files.writeString(directory.resolve("train.csv"), table);
    Files.writeString(directory.resolve("test.csv"), table);
    Files.writeString(directory.resolve("site.conf"), "min-steps = 10");
    SiteRequest request =
        new SiteRequest(
            "run",
            List.of("data.target=ill", "run.model=logistic", "run.updates=20"),
            SITES.stream().map(name -> new SiteRequest.Participant(name, ROWS)).toList(),
            SCHEMA,
            true,
            new float[0],
            true,
            List.of("d"));
    Site site = Site.open(directory, Optional.of(tls), "test");
    run = new SiteRun(site, "a", "alice", request, new byte[0]);
  }

  @Test
  void shouldGiveItsFinalModelOnlyToSitesThatTheRunAdmits() {
    SiteMessage.FinalModel model = train(10);

    assertThat(run.finalModelFor("b", SITES)).containsSame(model);
    assertThat(run.finalModelFor("d", SITES)).containsSame(model);
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> run.finalModelFor("e", SITES))
        .withMessageContainingAll("rule peers", "accepts e as a peer");
  }

  @ParameterizedTest
  @CsvSource({"9, 0", "10, 40"})
  void shouldReleaseScoresOnlyAfterTheLeastStepsEvenIfTheOthersReleaseTheModel(
      int steps, int scoredRows) {
    SiteMessage.FinalModel own = train(steps);
    SiteMessage.FinalModel other = new SiteMessage.FinalModel(own.theta(), true, 3);

    run.finish(new TreeMap<>(Map.of("a", own, "b", other, "c", other, "d", other)), true, 1);

    SiteMessage.Outcome outcome = run.outcome().orElseThrow();
    assertThat(outcome.theta()).isNotEmpty();
    assertThat(outcome.report().steps()).isEqualTo(steps);
    assertThat(outcome.report().together().rows()).isEqualTo(scoredRows);
    assertThat(outcome.report().alone().rows()).isEqualTo(scoredRows);
  }

  @Test
  void shouldNameTheSitesThatMayJoinLaterInTheAuditLog() throws IOException {
    run.consent();
    run.start();

    assertThat(audited("event", "accepted").path("joiners"))
        .map(JsonNode::asText)
        .containsExactly("d");
    assertThat(audited("what", "updates").path("to"))
        .map(JsonNode::asText)
        .containsExactly("b", "c", "d");
  }

  /** Trains the site's learner on this thread, and ends the run. */
  private SiteMessage.FinalModel train(int steps) {
    float[] theta = new LocalOnlyBaseline(run.start().assembly(), 1).model(0, steps);
    return run.end(SITES, theta).orElseThrow();
  }

  private JsonNode audited(String key, String value) throws IOException {
    for (String line : Files.readAllLines(directory.resolve("audit.jsonl"))) {
      JsonNode entry = new ObjectMapper().readTree(line);
      if (entry.path(key).asText().equals(value)) {
        return entry;
      }
    }
    throw new AssertionError("no audit entry has " + key + " = " + value);
  }
}
