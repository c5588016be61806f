package dev.starling.cluster.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.SystemEpochClock;

/**
 * An authority that issues certificates with roles. The tests of one JVM share a short key for each
 * name, because generating a key takes seconds without the C2 compiler.
 */
public final class SiteCertificates {
  private static final Duration VALIDITY = Duration.ofDays(90);
  private static final Map<String, PrivateKey> KEYS = new ConcurrentHashMap<>();

  private final Path folder;
  private final CertificateAuthority authority;

  public SiteCertificates(Path folder) {
    this.folder = folder;
    authority = CertificateAuthority.create(folder.resolve("ca"), now(), VALIDITY);
  }

  /** Writes the three TLS files into the directory {@code name}. */
  public TlsSettings issue(String name, Role role) throws GeneralSecurityException {
    return issue(folder.resolve(name), new Subject(name, role));
  }

  public TlsSettings issue(Path directory, Subject subject) throws GeneralSecurityException {
    TlsSettings files = TlsSettings.of(directory);
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    PemFiles.writeKey(
        files.key(),
        KEYS.computeIfAbsent(subject.name(), name -> generator.generateKeyPair().getPrivate()));
    authority.sign(
        CertificateRequest.create(directory, subject), files.certificate(), now(), VALIDITY);
    return files;
  }

  static Instant now() {
    return Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time());
  }
}
