package dev.starling.cluster.tls;

import dev.starling.cluster.NodeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.agrona.concurrent.SystemEpochClock;

/**
 * The key, certificate chain and trusted authorities in the files of {@link TlsSettings}, checked
 * against each other. Without these checks a mistake would show only at the first connection, which
 * Akka retries for ever. Immutable.
 */
public final class TlsIdentity extends TlsEndpoint {
  private static final String KEY = "cluster.tls.key";
  private static final Duration EXPIRY_NOTICE = Duration.ofDays(30);
  private static final Integer DNS_NAME = 2;

  private final TlsSettings files;
  private final RSAPrivateKey key;
  private final CertificateChain chain;

  private TlsIdentity(TlsSettings files, RSAPrivateKey key, CertificateChain chain) {
    this.files = files;
    this.key = key;
    this.chain = chain;
  }

  /**
   * Reads the three files.
   *
   * @throws NodeException with one line that names the setting, the file and what is wrong with it
   */
  public static TlsIdentity read(TlsSettings settings) {
    return read(settings, Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time()));
  }

  static TlsIdentity read(TlsSettings settings, Instant now) {
    RSAPrivateKey key = PrivateKeyFile.read(KEY, settings.key());
    TlsIdentity identity = new TlsIdentity(settings, key, CertificateChain.read(settings, now));
    identity.requireMatchingKey();
    identity.requireAcceptedInHandshakes();
    return identity;
  }

  /** Returns this instance, or a copy if an authority has expired or become valid by now. */
  TlsIdentity withAuthoritiesValidAt(Instant now) {
    CertificateChain current = chain.withAuthoritiesValidAt(now);
    return current.equals(chain) ? this : new TlsIdentity(files, key, current);
  }

  private void requireMatchingKey() {
    if (!(chain.own().getPublicKey() instanceof RSAPublicKey open)) {
      throw certificateRefused("is not for an RSA key", null);
    }
    if (!open.getModulus().equals(key.getModulus())) {
      String hint =
          chain.own().getBasicConstraints() >= 0
              ? ": it begins with an authority's certificate, and the node's own must come first"
              : "";
      throw certificateRefused("does not match the key in " + files.key() + hint, null);
    }
  }

  /** Runs the validation that peers will run: basic constraints, key usage, algorithm limits. */
  private void requireAcceptedInHandshakes() {
    X509Certificate[] certificates = chain.certificates().toArray(X509Certificate[]::new);
    try {
      X509TrustManager trust = trust();
      trust.checkServerTrusted(certificates, "ECDHE_RSA");
      trust.checkClientTrusted(certificates, "RSA");
    } catch (GeneralSecurityException | IOException rejected) {
      throw certificateRefused(
          "would be rejected by other nodes: " + rejected.getMessage(), rejected);
    }
  }

  private NodeException certificateRefused(String what, Exception cause) {
    return refused(CertificateChain.CERTIFICATE, files.certificate(), what, cause);
  }

  @Override
  public List<X509Certificate> certificates() {
    return chain.certificates();
  }

  @Override
  public RSAPrivateKey key() {
    return key;
  }

  /** Returns when the certificate, one of its intermediates or its authority expires first. */
  public Instant expiry() {
    return CertificateChain.expiry(chain.firstToExpire());
  }

  /** Returns a warning from 30 days before {@link #expiry()} on, and nothing earlier. */
  Optional<String> expiryWarning(Instant now) {
    if (now.isBefore(expiry().minus(EXPIRY_NOTICE))) {
      return Optional.empty();
    }
    X509Certificate first = chain.firstToExpire();
    return Optional.of(
        "the certificate for %s in %s %s at %s: renew it, or new connections and restarts fail"
            .formatted(
                first.getSubjectX500Principal(),
                chain.bundle().contains(first) ? files.authority() : files.certificate(),
                now.isAfter(expiry()) ? "expired" : "expires",
                expiry()));
  }

  @Override
  public void requireNameInCommon(X509Certificate peer, String node) throws CertificateException {
    Set<String> ours = subjectNames(chain.own());
    Set<String> theirs = subjectNames(peer);
    if (Collections.disjoint(ours, theirs)) {
      throw new NodeException(
          ("the certificate of the node at %s is for %s, this node's for %s:"
                  + " all nodes need one name in common")
              .formatted(node, theirs, ours));
    }
  }

  /** Returns the common names and the DNS subject alternative names. */
  private static Set<String> subjectNames(X509Certificate certificate) throws CertificateException {
    Set<String> names = new TreeSet<>();
    try {
      for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        if (part.getType().equalsIgnoreCase("CN")) {
          names.add(part.getValue().toString());
        }
      }
    } catch (InvalidNameException malformed) {
      throw new CertificateException(malformed);
    }
    Collection<List<?>> more = certificate.getSubjectAlternativeNames();
    if (more != null) {
      more.stream()
          .filter(name -> name.get(0).equals(DNS_NAME))
          .forEach(name -> names.add(name.get(1).toString()));
    }
    return names;
  }

  /** Returns a trust manager that accepts chains to any of the authorities. */
  @Override
  public X509TrustManager trust() throws GeneralSecurityException, IOException {
    KeyStore trusted = emptyStore();
    for (X509Certificate authority : chain.authorities()) {
      trusted.setCertificateEntry("authority-" + trusted.size(), authority);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    return Stream.of(factory.getTrustManagers())
        .filter(X509TrustManager.class::isInstance)
        .map(X509TrustManager.class::cast)
        .findFirst()
        .orElseThrow();
  }

  static byte[] bytes(String setting, Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException absent) {
      throw refused(setting, file, "does not exist", absent);
    } catch (IOException unreadable) {
      throw refused(setting, file, "cannot be read: " + unreadable.getMessage(), unreadable);
    }
  }

  static NodeException refused(String setting, Path file, String what, Exception cause) {
    return new NodeException(setting + " = " + file + " " + what, cause);
  }
}
