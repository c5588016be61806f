package dev.starling.cluster.admission;

import dev.starling.cluster.NodeException;
import dev.starling.cluster.tls.ReloadingIdentity;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsIdentity;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.agrona.concurrent.SystemEpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signs, verifies, encrypts and decrypts messages with the TLS files of a site or a submitter, and
 * follows their renewal. A signed message holds the signer's certificate chain, a random id, the
 * time, the payload, and a SHA256withRSA signature over these and a purpose, so that a message of
 * one kind is not valid as another.
 *
 * <p>Without TLS files, which sites allow only on loopback, messages are neither signed nor
 * encrypted. A process with TLS files refuses such messages. Thread-safe.
 */
public final class Credentials {
  /** The name of every signer in a cluster without certificates. */
  public static final String LOCAL = "local";

  private static final Logger LOG = LoggerFactory.getLogger(Credentials.class);
  private static final String ALGORITHM = "SHA256withRSA";
  private static final byte[] CONTEXT = utf8("starling signed message 1");
  private static final byte[] EMPTY = {};

  /** Null without certificates. */
  private final ReloadingIdentity files;

  private Credentials(ReloadingIdentity files) {
    this.files = files;
  }

  /**
   * Reads the TLS files, if any.
   *
   * @throws NodeException if they are unusable
   */
  public static Credentials of(Optional<TlsSettings> tls) {
    return new Credentials(
        tls.map(settings -> new ReloadingIdentity(settings, now(), LOG::debug)).orElse(null));
  }

  /** Returns the name in the own certificate; empty without a certificate that carries a role. */
  public Optional<String> name() {
    return files == null ? Optional.empty() : identity().subject().map(Subject::name);
  }

  /** Returns the payload together with its signature. */
  public byte[] sign(String purpose, byte[] payload) {
    byte[] time = ByteBuffer.allocate(Long.BYTES).putLong(now().toEpochMilli()).array();
    byte[] body = Fields.join(utf8(UUID.randomUUID().toString()), time, payload);
    if (files == null) {
      return Fields.join(EMPTY, body, EMPTY);
    }
    TlsIdentity identity = identity();
    try {
      ByteArrayOutputStream chain = new ByteArrayOutputStream();
      for (X509Certificate certificate : identity.certificates()) {
        chain.writeBytes(certificate.getEncoded());
      }
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initSign(identity.key());
      signature.update(Fields.join(CONTEXT, utf8(purpose), chain.toByteArray(), body));
      return Fields.join(chain.toByteArray(), body, signature.sign());
    } catch (GeneralSecurityException unusable) {
      throw new NodeException("this Java cannot sign with the TLS key: " + unusable, unusable);
    }
  }

  /**
   * Verifies that a valid certificate of the own authorities signed the message for this purpose,
   * and that the certificate carries a name and a role. {@link SiteGate#admitOnce} detects a
   * replay.
   *
   * @throws RefusedException otherwise
   */
  public Signed verify(String purpose, byte[] signed) {
    byte[][] fields = Fields.split(signed, 3);
    byte[][] body = Fields.split(fields[1], 3);
    if (body[1].length != Long.BYTES) {
      throw Fields.malformed();
    }
    String id = new String(body[0], StandardCharsets.UTF_8);
    long signedMs = ByteBuffer.wrap(body[1]).getLong();
    if (files == null) {
      return new Signed(LOCAL, null, body[2], id, signedMs, Optional.empty());
    }
    X509Certificate signer = trusted(fields[0]);
    if (!isValid(signer, Fields.join(CONTEXT, utf8(purpose), fields[0], fields[1]), fields[2])) {
      throw refused("the signature does not match the message");
    }
    Subject subject =
        Subject.of(signer)
            .orElseThrow(
                () ->
                    refused(
                        "the certificate carries no name and role: make one with 'starling"
                            + " certificate request'"));
    return new Signed(subject.name(), subject.role(), body[2], id, signedMs, Optional.of(signer));
  }

  /** Verifies a message as {@link #verify} does, and requires that a site signed it. */
  public Signed verifySite(String purpose, byte[] signed) {
    Signed message = verify(purpose, signed);
    if (!message.hasRole(Role.SITE)) {
      throw new RefusedException(
          Rule.PEERS, "the certificate of " + message.name() + " is a submitter's, not a site's");
    }
    return message;
  }

  private X509Certificate trusted(byte[] encodedChain) {
    TlsIdentity identity = identity();
    try {
      X509Certificate[] chain =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(encodedChain))
              .toArray(X509Certificate[]::new);
      if (chain.length == 0) {
        throw refused("the message is not signed");
      }
      identity.trust().checkClientTrusted(chain, "RSA");
      identity.requireNameInCommon(chain[0], "");
      return chain[0];
    } catch (GeneralSecurityException | IOException | NodeException untrusted) {
      LOG.debug("untrusted certificate in a signed message", untrusted);
      throw refused("the certificate has expired, or is not from this cluster's authority");
    }
  }

  private static boolean isValid(X509Certificate signer, byte[] content, byte[] claimed) {
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initVerify(signer);
      signature.update(content);
      return signature.verify(claimed);
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  /** Encrypts a message so that only the signer of {@code recipient} can read it. */
  public byte[] encryptFor(Signed recipient, byte[] plain) {
    if (files == null) {
      return plain;
    }
    try {
      return HybridCipher.encrypt(recipient.certificate().orElseThrow().getPublicKey(), plain);
    } catch (GeneralSecurityException unusable) {
      throw new NodeException("cannot encrypt for " + recipient.name() + ": " + unusable, unusable);
    }
  }

  /**
   * Reverses {@link #encryptFor}.
   *
   * @throws RefusedException if the message was altered or is for another certificate
   */
  public byte[] decrypt(byte[] encrypted) {
    if (files == null) {
      return encrypted;
    }
    try {
      return HybridCipher.decrypt(identity().key(), encrypted);
    } catch (GeneralSecurityException unreadable) {
      throw refused("the message was altered, or is encrypted for another certificate");
    }
  }

  private TlsIdentity identity() {
    return files.current(now());
  }

  private static RefusedException refused(String reason) {
    return new RefusedException(Rule.SIGNATURE, reason);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Instant now() {
    return Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time());
  }
}
