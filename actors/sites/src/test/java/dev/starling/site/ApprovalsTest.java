package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.policy.RefusedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApprovalsTest {
  private long nowMs;
  private final MemoryDisk disk = new MemoryDisk(Path.of(""), () -> nowMs);
  private final Approvals approvals = new Approvals(disk, () -> nowMs);
  private final Approvals.Terms terms = terms("alice", "10", "a", "b", "c");

  private static Approvals.Terms terms(String submitter, String updates, String... sites) {
    return new Approvals.Terms(
        submitter, "train", Map.of("run.updates", updates), "", "", List.of(sites));
  }

  private void assertRefused(Approvals.Terms asked, String reason) {
    assertThatThrownBy(() -> approvals.require("run", asked))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void shouldShowTheOwnerTheFirstTermsUntilTheDecision() {
    assertThat(approvals.pending("run")).isEmpty();
    assertThatThrownBy(() -> approvals.require("run", terms))
        .hasFieldOrPropertyWithValue("isNew", true);
    assertThatThrownBy(() -> approvals.require("run", terms("bob", "10")))
        .hasFieldOrPropertyWithValue("isNew", false);
    assertThat(approvals.pending("run")).contains(terms);

    approvals.decide("run", terms, true);

    approvals.require("run", terms);
    assertThat(approvals.pending("run")).isEmpty();
    assertThat(disk.audited("event", "approved")).hasSize(1);
  }

  @Test
  void shouldCoverFewerSitesButNoOtherChange() {
    approvals.decide("run", terms, true);

    approvals.require("run", terms("alice", "10", "a", "c"));
    assertRefused(terms("alice", "10", "a", "d"), "differs");
    assertRefused(terms("alice", "11", "a", "b", "c"), "differs");
    assertRefused(terms("bob", "10", "a", "b", "c"), "differs");
  }

  @Test
  void shouldRefuseADeniedRequest() {
    approvals.decide("run", terms, false);

    assertRefused(terms, "denied");
    assertThat(disk.audited("event", "denied")).hasSize(1);
  }

  @Test
  void shouldExpireAfterADay() {
    approvals.decide("run", terms, true);
    nowMs += Approvals.VALIDITY.toMillis();
    approvals.require("run", terms);

    nowMs++;

    assertRefused(terms, "more than a day old");
  }
}
