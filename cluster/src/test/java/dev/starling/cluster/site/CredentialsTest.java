package dev.starling.cluster.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.SiteCertificates;
import dev.starling.cluster.tls.Token;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.site.Caller;
import dev.starling.site.SiteCodec;
import dev.starling.site.TicketVerifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("rsa")
class CredentialsTest {
  private static final SiteRequest REQUEST =
      SiteRequest.of("run", Map.of("run.model", "logistic"), List.of());
  private static final Credentials NONE = new Credentials(Token.random());

  @TempDir static Path folder;
  private static Credentials north;
  private static Credentials alice;
  private static Credentials aliceOfOtherAuthority;

  @BeforeAll
  static void issue() throws Exception {
    SiteCertificates authority = new SiteCertificates(folder);
    north = new Credentials(authority.issue("north", Role.SITE));
    alice = new Credentials(authority.issue("alice", Role.SUBMITTER));
    SiteCertificates other = new SiteCertificates(folder.resolve("other"));
    aliceOfOtherAuthority = new Credentials(other.issue("alice", Role.SUBMITTER));
  }

  @Test
  void shouldReturnTheSubmitterAndTheRequestOfATicket() {
    TicketVerifier.Verified verified = north.verify(alice.sign(REQUEST));

    assertThat(verified.submitter()).isEqualTo("alice");
    assertThat(verified.payload()).isEqualTo(SiteCodec.write(REQUEST));
  }

  @Test
  void shouldAcceptAStatementOnlyAsTheNamedSiteHasSignedIt() {
    byte[] signature = north.signStatement("vote");

    assertThat(alice.isSignedBy("north", "vote", signature)).isTrue();
    assertThat(alice.isSignedBy("south", "vote", signature)).isFalse();
    assertThat(alice.isSignedBy("north", "other", signature)).isFalse();
    assertThat(north.isSignedBy("alice", "vote", alice.signStatement("vote"))).isFalse();
    assertThat(alice.isSignedBy("north", "vote", NONE.signStatement("vote"))).isFalse();
    assertThat(aliceOfOtherAuthority.isSignedBy("north", "vote", signature)).isFalse();
  }

  @Test
  void shouldRejectAGarbledSignatureOfAStatement() {
    long seed = 66;
    Random random = new Random(seed);
    byte[] signature = north.signStatement("vote");
    for (int i = 0; i < 300; i++) {
      int at = random.nextInt(signature.length);
      byte[] garbled = Arrays.copyOf(signature, i % 5 == 0 ? at + 1 : signature.length);
      garbled[at] ^= (byte) random.nextInt(1, 256);

      assertThat(alice.isSignedBy("north", "vote", garbled)).as("seed %d", seed).isFalse();
    }
  }

  @Test
  void shouldRefuseATicketThatIsUnsignedForeignOrSignedByASite() {
    assertRefused(PolicyRule.SIGNATURE, () -> north.verify(NONE.sign(REQUEST)));
    assertRefused(PolicyRule.SIGNATURE, () -> north.verify(aliceOfOtherAuthority.sign(REQUEST)));
    assertRefused(PolicyRule.SUBMITTERS, () -> north.verify(north.sign(REQUEST)));
  }

  @Test
  void shouldRefuseEveryAlteredOrTruncatedTicket() {
    byte[] ticket = alice.sign(REQUEST);
    for (int at = 0; at < ticket.length; at += 17) {
      byte[] altered = ticket.clone();
      altered[at] ^= (byte) (1 << at % 8);
      byte[] truncated = Arrays.copyOf(ticket, at);
      assertRefused(PolicyRule.SIGNATURE, () -> north.verify(altered));
      assertRefused(PolicyRule.SIGNATURE, () -> north.verify(truncated));
    }
  }

  @Test
  void shouldRequireASitesCertificateExceptOnLoopback() {
    NONE.requireOfSite("127.0.0.1", "::1");
    north.requireOfSite("0.0.0.0");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> NONE.requireOfSite("127.0.0.1", "0.0.0.0"))
        .withMessageStartingWith("a site at 0.0.0.0 needs a certificate");
    assertRefused(PolicyRule.PEERS, () -> alice.requireOfSite("127.0.0.1"));
  }

  @Test
  void shouldBelieveNoNameInATicketWithoutCertificates() {
    assertThat(NONE.verify(NONE.sign(REQUEST)).payload()).isEqualTo(SiteCodec.write(REQUEST));
    assertThat(NONE.verify(alice.sign(REQUEST)).submitter()).isEqualTo(Caller.LOCAL_NAME);
  }

  private static void assertRefused(PolicyRule rule, Runnable check) {
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(check::run)
        .withMessageStartingWith("refused by rule " + rule.key() + ": ");
  }
}
