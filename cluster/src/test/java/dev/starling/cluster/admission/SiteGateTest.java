package dev.starling.cluster.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.SiteCertificates;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.policy.AuditLog;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import dev.starling.policy.SitePolicy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteGateTest {
  private static final String RUN = "run";
  private static final byte[] PAYLOAD = "the payload".getBytes(StandardCharsets.UTF_8);
  private static final Credentials NONE = Credentials.of(Optional.empty());

  @TempDir static Path folder;
  private static Credentials north;
  private static Credentials south;
  private static Credentials alice;
  private static Credentials bob;
  private static Credentials aliceOfOtherAuthority;

  @TempDir Path site;
  private long nowMs;

  @BeforeAll
  static void issue() throws Exception {
    SiteCertificates authority = new SiteCertificates(folder);
    north = Credentials.of(Optional.of(authority.issue("north", Role.SITE)));
    south = Credentials.of(Optional.of(authority.issue("south", Role.SITE)));
    alice = Credentials.of(Optional.of(authority.issue("alice", Role.SUBMITTER)));
    bob = Credentials.of(Optional.of(authority.issue("bob", Role.SUBMITTER)));
    SiteCertificates other = new SiteCertificates(folder.resolve("other"));
    aliceOfOtherAuthority = Credentials.of(Optional.of(other.issue("alice", Role.SUBMITTER)));
  }

  @Test
  void shouldAdmitOnlyTheSubmittersOfThePolicy() {
    SiteGate gate = gate("submitters = [alice, south]");

    Signed admitted = gate.admitSubmitter(RUN, alice.sign(RUN, PAYLOAD));

    assertThat(admitted.name()).isEqualTo("alice");
    assertThat(admitted.payload()).isEqualTo(PAYLOAD);
    assertRefused(Rule.SUBMITTERS, () -> gate.admitSubmitter(RUN, bob.sign(RUN, PAYLOAD)));
    assertRefused(Rule.SUBMITTERS, () -> gate.admitSubmitter(RUN, south.sign(RUN, PAYLOAD)));
  }

  @Test
  void shouldAdmitOnlySitesOfThePolicyAsPeers() {
    assertThat(gate("").admitPeer(RUN, south.sign(RUN, PAYLOAD)).name()).isEqualTo("south");
    assertRefused(Rule.PEERS, () -> gate("").admitPeer(RUN, alice.sign(RUN, PAYLOAD)));

    SiteGate gate = gate("peers = [east, alice]");
    gate.requirePeers(List.of("north", "east"));
    assertRefused(Rule.PEERS, () -> gate.requirePeers(List.of("east", "south")));
    assertRefused(Rule.PEERS, () -> gate.admitPeer(RUN, south.sign(RUN, PAYLOAD)));
    assertRefused(Rule.PEERS, () -> gate.admitPeer(RUN, alice.sign(RUN, PAYLOAD)));
  }

  @Test
  void shouldRefuseAMessageThatIsUnsignedForeignOrForAnotherPurpose() {
    for (byte[] message :
        List.of(
            NONE.sign(RUN, PAYLOAD),
            aliceOfOtherAuthority.sign(RUN, PAYLOAD),
            alice.sign("survey", PAYLOAD))) {
      assertRefused(Rule.SIGNATURE, () -> north.verify(RUN, message));
    }
  }

  @Test
  void shouldRefuseEveryAlteredOrTruncatedMessage() {
    byte[] signed = alice.sign(RUN, PAYLOAD);
    for (int at = 0; at < signed.length; at += 17) {
      byte[] altered = signed.clone();
      altered[at] ^= (byte) (1 << at % 8);
      byte[] truncated = Arrays.copyOf(signed, at);
      assertRefused(Rule.SIGNATURE, () -> north.verify(RUN, altered));
      assertRefused(Rule.SIGNATURE, () -> north.verify(RUN, truncated));
    }
  }

  @Test
  void shouldEncryptForOneCertificate() {
    byte[] encrypted = north.encryptFor(north.verify(RUN, south.sign(RUN, PAYLOAD)), PAYLOAD);

    assertThat(new String(encrypted, StandardCharsets.ISO_8859_1)).doesNotContain("payload");
    assertThat(south.decrypt(encrypted)).isEqualTo(PAYLOAD);
    assertRefused(Rule.SIGNATURE, () -> alice.decrypt(encrypted));
    encrypted[encrypted.length - 1] ^= 1;
    assertRefused(Rule.SIGNATURE, () -> south.decrypt(encrypted));
  }

  @Test
  void shouldTellItsOwnCertificateFromOthers() {
    gate("").requireOwn(north.verify(RUN, north.sign(RUN, PAYLOAD)));

    for (Credentials other : List.of(south, alice)) {
      Signed request = north.verify(RUN, other.sign(RUN, PAYLOAD));
      assertRefused(Rule.STOP, () -> gate("").requireOwn(request));
    }
  }

  @Test
  void shouldAdmitARequestOnceAndOnlyWithinTenMinutes() {
    Signed request = north.verify(RUN, alice.sign(RUN, PAYLOAD));
    long tenMinutesMs = 600_000;

    for (long lateMs : new long[] {tenMinutesMs + 1, -tenMinutesMs - 1}) {
      nowMs = request.signedMs() + lateMs;
      assertRefused(Rule.REPLAY, () -> gate("").admitOnce("surveyed", "r1", request));
    }
    nowMs = request.signedMs() + tenMinutesMs;
    gate("").admitOnce("surveyed", "r1", request);
    // Each gate reads the audit log anew, as a restarted site does.
    assertRefused(Rule.REPLAY, () -> gate("").admitOnce("surveyed", "r1", request));
    gate("").admitOnce("surveyed", "r1", north.verify(RUN, alice.sign(RUN, PAYLOAD)));
  }

  @Test
  void shouldRequireASitesCertificateExceptOnLoopback() {
    SiteGate.requireCertificate(Optional.empty(), "127.0.0.1", "::1");
    SiteGate.requireCertificate(TlsSettings.in(folder.resolve("north")), "0.0.0.0");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SiteGate.requireCertificate(Optional.empty(), "127.0.0.1", "0.0.0.0"))
        .withMessageStartingWith("a site at 0.0.0.0 needs a certificate");
    assertRefused(
        Rule.PEERS,
        () -> SiteGate.requireCertificate(TlsSettings.in(folder.resolve("alice")), "127.0.0.1"));
  }

  @Test
  void shouldAdmitUnsignedRequestsWithoutCertificatesUnlessThePolicyNamesItsSubmitters() {
    byte[] request = NONE.sign(RUN, PAYLOAD);

    assertThat(gate("", NONE).admitSubmitter(RUN, request).payload()).isEqualTo(PAYLOAD);
    gate("", NONE).requireOwn(NONE.verify(RUN, request));
    assertRefused(
        Rule.SUBMITTERS, () -> gate("submitters = [alice]", NONE).admitSubmitter(RUN, request));
  }

  private SiteGate gate(String policy) {
    return gate(policy, north);
  }

  private SiteGate gate(String policy, Credentials own) {
    return new SiteGate(
        SitePolicy.parse(policy), own, new AuditLog(site, () -> nowMs), () -> nowMs);
  }

  private static void assertRefused(Rule rule, Runnable check) {
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(check::run)
        .withMessageStartingWith("refused by rule " + rule.key() + ": ");
  }
}
