package dev.starling.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.cluster.NodeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("rsa")
class CertificateAuthorityTest {
  private static final Subject NORTH = new Subject("north", Role.SITE);
  private static final Duration YEAR = Duration.ofDays(365);

  @TempDir static Path folder;
  private static TlsSettings north;

  @BeforeAll
  static void issue() throws Exception {
    north = new SiteCertificates(folder).issue("north", Role.SITE);
  }

  @Test
  void shouldIssueACertificateThatNodesAndOpensslAccept() throws Exception {
    assertThat(TlsIdentity.read(north).subject()).contains(NORTH);
    assertThat(TlsSettings.in(folder.resolve("north"))).contains(north);
    assertThat(TlsSettings.in(folder.resolve("ca"))).isEmpty();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(north.key())))
        .isEqualTo("rw-------");
    CertificatesForTests.in(folder).openssl("verify -x509_strict -CAfile ca/ca.pem north/tls.pem");
  }

  @Test
  void shouldSignARequestOfOpensslWithAnAuthorityOfOpenssl(@TempDir Path other) throws Exception {
    CertificatesForTests openssl = CertificatesForTests.in(other).authority("ca");
    openssl.openssl(
        "req -newkey rsa:2048 -nodes -subj /O=north/OU=site/CN=starling -keyout tls.key -out tls.csr"
            + " -addext basicConstraints=CA:TRUE");
    TlsSettings files = TlsSettings.of(other);

    CertificateAuthority.read(other)
        .sign(
            CertificateRequest.read(other.resolve("tls.csr")),
            files.certificate(),
            SiteCertificates.now(),
            YEAR);

    TlsIdentity identity = TlsIdentity.read(files);
    assertThat(identity.subject()).contains(NORTH);
    assertThat(identity.certificates().get(0).getBasicConstraints()).as("no CA").isNegative();
    assertThat(TlsIdentity.read(openssl.node("old", "ca", "starling")).subject()).isEmpty();
  }

  @Test
  void shouldIssueACertificateThatOutlastsARenewalOfTheAuthority(@TempDir Path other)
      throws Exception {
    CertificatesForTests openssl = CertificatesForTests.in(other).authority("ca");
    TlsSettings files = TlsSettings.of(other);
    Files.copy(north.key(), files.key());
    CertificateAuthority.read(other)
        .sign(
            CertificateRequest.read(folder.resolve("north/tls.csr")),
            files.certificate(),
            SiteCertificates.now(),
            YEAR);

    openssl.openssl("req -x509 -key ca.key -days 730 -subj /CN=ca -set_serial 2 -out ca.pem");

    TlsIdentity identity = TlsIdentity.read(files);
    identity
        .trust()
        .checkClientTrusted(identity.certificates().toArray(X509Certificate[]::new), "RSA");
    assertThat(identity.subject()).contains(NORTH);
    openssl.openssl("verify -CAfile ca.pem tls.pem");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0123456789abcdef0123456789abcdef01234567", "none"})
  void shouldChainToAnAuthorityWhateverItsKeyIdentifier(String identifier, @TempDir Path other)
      throws Exception {
    CertificatesForTests openssl = CertificatesForTests.in(other);
    Files.copy(folder.resolve("ca/ca.key"), other.resolve("ca.key"));
    openssl.openssl(
        "req -x509 -key ca.key -days 730 -subj /CN=ca -out ca.pem -addext authorityKeyIdentifier=none"
            + " -addext subjectKeyIdentifier="
            + identifier);
    TlsSettings files = TlsSettings.of(other);
    Files.copy(north.key(), files.key());

    CertificateAuthority.read(other)
        .sign(
            CertificateRequest.read(folder.resolve("north/tls.csr")),
            files.certificate(),
            SiteCertificates.now(),
            YEAR);

    assertThat(TlsIdentity.read(files).subject()).contains(NORTH);
    openssl.openssl("verify -CAfile ca.pem tls.pem");
  }

  @Test
  void shouldNeverReplaceAKey() throws Exception {
    String key = Files.readString(north.key());

    CertificateRequest.create(folder.resolve("north"), NORTH);

    assertThat(north.key()).hasContent(key);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CertificateAuthority.create(folder.resolve("ca"), Instant.EPOCH, YEAR))
        .withMessageContaining("ca.key exists already");
  }

  @Test
  void shouldIssueNothingThatOutlivesTheAuthority(@TempDir Path other) {
    CertificateAuthority authority = CertificateAuthority.read(folder.resolve("ca"));
    CertificateRequest request = CertificateRequest.read(folder.resolve("north/tls.csr"));
    Instant now = SiteCertificates.now();
    Path file = other.resolve("tls.pem");

    assertThat(authority.sign(request, file, now, YEAR)).isBefore(now.plus(Duration.ofDays(91)));
    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(() -> authority.sign(request, file, now.plus(YEAR), YEAR))
        .withMessageContaining("the authority expired");
  }

  @Test
  void shouldRefuseARequestThatWasEditedOrIsNone(@TempDir Path other) throws Exception {
    String pem = Files.readString(folder.resolve("north/tls.csr"));
    byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
    Path file = other.resolve("edited.csr");
    for (int at = 0; at < der.length; at += 13) {
      byte[] edited = der.clone();
      edited[at] ^= 2;
      PemFiles.write(file, "CERTIFICATE REQUEST", edited);
      assertThatIllegalArgumentException()
          .as("byte %d", at)
          .isThrownBy(() -> CertificateRequest.read(file))
          .withMessageStartingWith(file.toString());
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CertificateRequest.read(north.certificate()))
        .withMessageContaining("is not a certificate request");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CN=starling,O=north",
        "CN=starling,OU=admin,O=north",
        "OU=site,OU=submitter,O=north",
        "OU=site,O=north,O=south",
        "OU=site+O=north",
        "OU=site,O=*"
      })
  void shouldFindNoRoleInAnAmbiguousSubject(String subject) {
    assertThat(Subject.of(new X500Principal(subject))).isEmpty();
  }
}
