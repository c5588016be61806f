package dev.starling.cluster.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.starling.cluster.NodeException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS keys of a process that holds a {@link Token}.
 *
 * <p>The process draws a P-256 key, which it never stores. In place of a CA's signature, its
 * certificate carries HMAC-SHA256(token, public key). Only a holder of the token can compute or
 * verify that value, and the handshake proves possession of the private key. So the token acts as a
 * CA without being sent, and no clock matters. A derived RSA authority would cost every process a
 * search for primes, and Bouncy Castle's start. Thread-safe.
 */
final class TokenIdentity extends TlsEndpoint implements X509TrustManager {
  static final X500Principal SUBJECT = new X500Principal("CN=starling token");

  private static final Logger LOG = LoggerFactory.getLogger(Token.class);
  private static final String MAC = "HmacSHA256";

  // The tags of DER (ITU-T X.690).
  private static final int INTEGER = 0x02;
  private static final int BIT_STRING = 0x03;
  private static final int GENERALIZED_TIME = 0x18;
  private static final int SEQUENCE = 0x30;

  /** The identifier of ecdsa-with-SHA256 (RFC 5758): TLS accepts only algorithms that it knows. */
  private static final byte[] ALGORITHM = HexFormat.of().parseHex("300a06082a8648ce3d040302");

  private final SecretKeySpec secret;
  private final PrivateKey key;
  private final X509Certificate certificate;
  private final String source;

  TokenIdentity(byte[] token, String source, X500Principal subject) {
    this.source = source;
    secret = new SecretKeySpec(token, MAC);
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair pair = generator.generateKeyPair();
      key = pair.getPrivate();
      certificate = certify(pair.getPublic(), subject.getEncoded());
    } catch (GeneralSecurityException unusable) {
      throw new NodeException("this Java cannot create a TLS key: " + unusable, unusable);
    }
  }

  /** Returns a version 1 certificate (RFC 5280, section 4.1) that never expires. */
  private X509Certificate certify(PublicKey open, byte[] name) throws GeneralSecurityException {
    byte[] serial = der(INTEGER, new byte[] {1});
    byte[] issuer = SUBJECT.getEncoded();
    byte[] validity =
        der(
            SEQUENCE,
            der(GENERALIZED_TIME, "19700101000000Z".getBytes(US_ASCII)),
            der(GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII)));
    byte[] content = der(SEQUENCE, serial, ALGORITHM, issuer, validity, name, open.getEncoded());
    byte[] encoded = der(SEQUENCE, content, ALGORITHM, der(BIT_STRING, new byte[1], mac(open)));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(encoded));
  }

  /** Encodes a value of less than 64 KiB. */
  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    encoded.write(tag);
    if (content.size() > 0xff) {
      encoded.write(0x82);
      encoded.write(content.size() >> Byte.SIZE);
    } else if (content.size() > 0x7f) {
      encoded.write(0x81);
    }
    encoded.write(content.size());
    encoded.writeBytes(content.toByteArray());
    return encoded.toByteArray();
  }

  private byte[] mac(PublicKey open) throws GeneralSecurityException {
    Mac mac = Mac.getInstance(MAC);
    mac.init(secret);
    return mac.doFinal(open.getEncoded());
  }

  @Override
  public PrivateKey key() {
    return key;
  }

  @Override
  public List<X509Certificate> certificates() {
    return List.of(certificate);
  }

  @Override
  public X509TrustManager trust() {
    return this;
  }

  /** Does nothing, because the holders of a token have no names. */
  @Override
  public void requireNameInCommon(X509Certificate peer, String node) {}

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    try {
      checkServerTrusted(chain, method);
    } catch (CertificateException stranger) {
      logRefusal(chain[0]);
      throw stranger;
    }
  }

  /** Akka does not pass on the peer's address. */
  private void logRefusal(X509Certificate peer) {
    // The members of all users' groups search the same ports.
    X500Principal name = peer.getSubjectX500Principal();
    boolean isOtherGroup =
        Token.isIssuerOf(peer)
            && !name.equals(SUBJECT)
            && !name.equals(certificate.getSubjectX500Principal());
    if (!isOtherGroup && isFirstRefusal(peer)) {
      LOG.warn(
          "refused a peer that has {}: if it should have access, set {} there to the token that {} holds here",
          Token.isIssuerOf(peer) ? "another token" : "a certificate instead of a token",
          Token.VARIABLE,
          source);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    byte[] expected;
    try {
      expected = mac(chain[0].getPublicKey());
    } catch (GeneralSecurityException unusable) {
      throw new CertificateException(unusable);
    }
    if (!MessageDigest.isEqual(expected, chain[0].getSignature())) {
      throw new CertificateException("the peer does not have this process's token");
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
