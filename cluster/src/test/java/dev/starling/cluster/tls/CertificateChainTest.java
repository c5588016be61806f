package dev.starling.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.membership.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Chains, bundles, key usages and expiry. The root "old" issues "a" through "intermediate", which
 * expires before "a" does; the root "new" issues "b" directly.
 */
class CertificateChainTest {
  private static final String BOTH = "extendedKeyUsage=serverAuth,clientAuth";

  @TempDir private static Path folder;
  private static CertificatesForTests certificates;
  private static int fileCount;

  private final List<String> warnings = new ArrayList<>();

  @BeforeAll
  static void makeCertificates() throws IOException, InterruptedException {
    certificates = CertificatesForTests.in(folder).authority("old").authority("new");
    certificates.issue("intermediate", "old", "intermediate", 100, "basicConstraints=CA:TRUE");
    certificates.issue("a", "intermediate", "starling", 200, BOTH);
    certificates.issue("b", "new", "starling", 300, BOTH);
  }

  @Test
  void shouldChangeTheAuthorityOfARunningNode() throws IOException {
    TlsSettings files = files("a intermediate", "old");
    try (TestMember seed = new TestMember(files).form()) {
      probe(seed, files("a intermediate old", "old"));
      TlsSettings rotated = files("b", "new old");
      assertThatThrownBy(() -> probe(seed, rotated))
          .hasMessageContaining("rejected this node's certificate");

      replace(files, files("a intermediate", "old new"));
      try (TestMember joining = new TestMember(rotated)) {
        joining.join(seed).awaitUp().awaitMembers(2);

        replace(files, files("b", "new"));
        probe(seed, files("b", "new"));
        TlsSettings outdated = files("a intermediate", "old new");
        assertThatThrownBy(() -> probe(seed, outdated))
            .hasMessageContaining("rejected this node's certificate");
      }
    }
  }

  @Test
  void shouldAcceptAnIntermediateAsTheAuthorityAndIgnoreItOnceExpired() throws IOException {
    assertThat(CertificateChain.read(files("a", "intermediate"), inDays(0)).authorities())
        .hasSize(1);
    TlsSettings bundle = files("b", "intermediate new");
    assertThat(CertificateChain.read(bundle, inDays(0)).authorities()).hasSize(2);
    assertThat(CertificateChain.read(bundle, inDays(101)).authorities()).hasSize(1);
  }

  @Test
  void shouldNameAMissingIntermediate() {
    assertThatThrownBy(() -> files("a", "old").requireUsable())
        .hasMessageContainingAll("its issuer is CN=intermediate", "Append intermediate");
  }

  @Test
  void shouldNameTheCertificateThatIsNotValid() {
    assertThatThrownBy(() -> TlsIdentity.read(files("a intermediate", "old"), inDays(101)))
        .hasMessageContainingAll("cluster.tls.certificate", "CN=intermediate that expired at");
    assertThatThrownBy(() -> TlsIdentity.read(files("a", "intermediate"), inDays(101)))
        .hasMessageContainingAll("cluster.tls.authority", "CN=intermediate that expired at");
    assertThatThrownBy(() -> TlsIdentity.read(files("b", "new"), inDays(301)))
        .hasMessageContaining("CN=starling that expired at");
    assertThatThrownBy(() -> TlsIdentity.read(files("b", "new"), inDays(-1)))
        .hasMessageContaining("is not valid before");
  }

  @Test
  void shouldRefuseACertificateThatIsNotForBothEndsOfAConnection() throws Exception {
    certificates.issue("server", "new", "starling", 9, "extendedKeyUsage=serverAuth");
    assertThatThrownBy(() -> files("server", "new").requireUsable())
        .hasMessageContaining("lacks the extended key usage clientAuth:");
    certificates.issue("client", "new", "starling", 9, "extendedKeyUsage=clientAuth");
    assertThatThrownBy(() -> files("client", "new").requireUsable())
        .hasMessageContaining("lacks the extended key usage serverAuth:");
    certificates.issue("unsigning", "new", "starling", 9, "keyUsage=keyEncipherment");
    assertThatThrownBy(() -> files("unsigning", "new").requireUsable())
        .hasMessageContaining("would be rejected by other nodes");
  }

  @Test
  void shouldWarnDailyFromThirtyDaysBeforeTheFirstExpiryUntilRenewal() throws IOException {
    TlsSettings files = files("a intermediate", "old");
    ReloadingIdentity identity = new ReloadingIdentity(files, inDays(0), warnings::add);
    identity.checkExpiry(inDays(69));
    assertThat(warnings).isEmpty();
    identity.checkExpiry(inDays(71));
    identity.checkExpiry(inDays(71).plus(Duration.ofHours(23)));
    assertThat(warnings).singleElement().asString().contains("CN=intermediate", "expires at");
    identity.checkExpiry(inDays(101));
    assertThat(warnings).hasSize(2).last().asString().contains("expired at");
    replace(files, files("b", "new"));
    identity.checkExpiry(inDays(103));
    assertThat(warnings).hasSize(2);
  }

  @Test
  void shouldKeepThePreviousIdentityWhileTheFilesAreHalfReplaced() throws IOException {
    TlsSettings files = files("a intermediate", "old new");
    ReloadingIdentity identity = new ReloadingIdentity(files, inDays(0), warnings::add);
    TlsIdentity before = identity.current(inDays(0));
    TlsSettings renewed = files("b", "old new");
    Files.copy(renewed.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    assertThat(identity.current(inDays(0))).isSameAs(before);
    assertThat(identity.current(inDays(0))).isSameAs(before);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("stay in use", "does not match the key");
    replace(files, renewed);
    assertThat(identity.current(inDays(0)).expiry()).isAfter(before.expiry());
  }

  @Test
  void shouldStopTrustingAnAuthorityThatExpiresEvenIfTheFilesAreUnusable() throws Exception {
    TlsSettings files = files("b", "intermediate new");
    ReloadingIdentity identity = new ReloadingIdentity(files, inDays(0), warnings::add);
    assertThat(trusted(identity, 99)).containsExactlyInAnyOrder("CN=intermediate", "CN=new");
    Files.delete(files.key());
    assertThat(trusted(identity, 101)).containsExactly("CN=new");
  }

  @Test
  void shouldTrustAnAuthorityOnceItBecomesValid() throws Exception {
    // Of openssl 3.0's commands, only "ca" can set a start date.
    Files.writeString(folder.resolve("index.txt"), "");
    Files.writeString(
        folder.resolve("ca.cnf"),
        """
        [ca]
        database=index.txt
        serial=serial.txt
        new_certs_dir=.
        policy=names
        [names]
        commonName=supplied
        """);
    String start =
        DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT)
            .format(inDays(10).atOffset(ZoneOffset.UTC));
    certificates.openssl("req -new -key old.key -subj /CN=future -out future.csr");
    certificates.openssl(
        "ca -batch -config ca.cnf -name ca -selfsign -keyfile old.key -md sha256 -rand_serial"
            + " -notext -days 365 -in future.csr -out future.pem -startdate "
            + start);
    ReloadingIdentity identity =
        new ReloadingIdentity(files("b", "new future"), inDays(0), warnings::add);
    assertThat(trusted(identity, 9)).containsExactly("CN=new");
    assertThat(trusted(identity, 11)).containsExactlyInAnyOrder("CN=new", "CN=future");
    assertThat(warnings).isEmpty();
  }

  private static List<String> trusted(ReloadingIdentity identity, int days) throws Exception {
    return Stream.of(identity.current(inDays(days)).trust().getAcceptedIssuers())
        .map(authority -> authority.getSubjectX500Principal().getName())
        .toList();
  }

  /** Writes three new files; the key is that of the first certificate of the chain. */
  private static TlsSettings files(String chain, String authorities) throws IOException {
    String prefix = "copy" + fileCount++;
    String[] links = chain.split(" ", -1);
    return new TlsSettings(
        Files.copy(folder.resolve(links[0] + ".key"), folder.resolve(prefix + ".key")),
        certificates.concatenate(prefix + ".pem", links),
        certificates.concatenate(prefix + "-ca.pem", authorities.split(" ", -1)));
  }

  private static void replace(TlsSettings files, TlsSettings by) throws IOException {
    Files.copy(by.key(), files.key(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(by.certificate(), files.certificate(), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(by.authority(), files.authority(), StandardCopyOption.REPLACE_EXISTING);
  }

  private static void probe(TestMember node, TlsSettings files) {
    JoinProbe.require(new HostPort("127.0.0.1", node.port()), files, 30_000);
  }

  private static Instant inDays(int days) {
    return Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time()).plus(Duration.ofDays(days));
  }
}
