package dev.starling.cluster.tls;

import dev.starling.cluster.NodeException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;

/** A certificate authority (CA) whose key and certificate lie in one directory. Immutable. */
public final class CertificateAuthority {
  public static final String KEY_FILE = "ca.key";

  private static final String LABEL = "CERTIFICATE";
  private static final int SERIAL_BITS = 127;

  /** A certificate is valid from this long before its issue, for machines whose clocks are late. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  private final RSAPrivateKey key;
  private final X509Certificate certificate;

  private CertificateAuthority(RSAPrivateKey key, X509Certificate certificate) {
    this.key = key;
    this.certificate = certificate;
  }

  /**
   * Writes a new key and a self-signed certificate.
   *
   * @throws IllegalArgumentException if the directory holds either file already
   */
  public static CertificateAuthority create(Path directory, Instant now, Duration validity) {
    for (String name : List.of(KEY_FILE, TlsSettings.AUTHORITY_FILE)) {
      if (PemFiles.exists(directory.resolve(name))) {
        throw new IllegalArgumentException(
            directory.resolve(name) + " exists already: a new authority needs another directory");
      }
    }
    KeyPair pair = CertificateRequest.newKeyPair();
    // A name of its own lets a bundle hold the old and the new authority during a rotation.
    X500Principal name =
        new X500Principal("CN=Starling CA %08x".formatted(new SecureRandom().nextInt()));
    try {
      byte[] encoded =
          builder(name, name, pair.getPublic(), now, now.plus(validity))
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
              .build(CertificateRequest.signer(pair.getPrivate()))
              .getEncoded();
      PemFiles.writeKey(directory.resolve(KEY_FILE), pair.getPrivate());
      PemFiles.write(directory.resolve(TlsSettings.AUTHORITY_FILE), LABEL, encoded);
    } catch (GeneralSecurityException | OperatorCreationException | IOException unusable) {
      throw new NodeException("this Java cannot create a certificate: " + unusable, unusable);
    }
    return read(directory);
  }

  /**
   * Reads an authority that {@link #create} or openssl wrote.
   *
   * @throws NodeException with one line that names the file and what is wrong with it
   */
  public static CertificateAuthority read(Path directory) {
    String setting = "the authority";
    Path keyFile = directory.resolve(KEY_FILE);
    Path file = directory.resolve(TlsSettings.AUTHORITY_FILE);
    RSAPrivateKey key = PrivateKeyFile.read(setting, keyFile);
    for (X509Certificate certificate : CertificateFile.read(setting, file)) {
      if (certificate.getPublicKey() instanceof RSAPublicKey open
          && open.getModulus().equals(key.getModulus())) {
        return new CertificateAuthority(key, certificate);
      }
    }
    throw TlsIdentity.refused(setting, file, "does not match the key in " + keyFile, null);
  }

  /**
   * Writes a certificate for the request into {@code file}, and the authority's certificate beside
   * it unless one is there.
   *
   * @return the expiry, which is no later than the authority's
   * @throws NodeException if the authority has expired
   */
  public Instant sign(CertificateRequest request, Path file, Instant now, Duration validity) {
    Instant last = CertificateChain.expiry(certificate);
    if (!now.isBefore(last)) {
      throw new NodeException("the authority expired at " + last + ": create a new one");
    }
    Instant expiry = now.plus(validity).isBefore(last) ? now.plus(validity) : last;
    X500Principal issuer = certificate.getSubjectX500Principal();
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    try {
      byte[] encoded =
          builder(issuer, request.subject().principal(), request.key(), now, expiry)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
              .addExtension(
                  Extension.keyUsage,
                  true,
                  new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment))
              .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
              // By key alone: with the serial number, a renewed authority would not match.
              .addExtension(Extension.authorityKeyIdentifier, false, keyIdentifier())
              .build(CertificateRequest.signer(key))
              .getEncoded();
      PemFiles.write(file, LABEL, encoded);
      Path own = file.resolveSibling(TlsSettings.AUTHORITY_FILE);
      if (!PemFiles.exists(own)) {
        PemFiles.write(own, LABEL, certificate.getEncoded());
      }
      return expiry;
    } catch (GeneralSecurityException | OperatorCreationException | IOException unusable) {
      throw new NodeException("this Java cannot create a certificate: " + unusable, unusable);
    }
  }

  /** Copies the authority's own identifier, which need not be a SHA-1 hash (RFC 5280, 4.2.1.2). */
  private AuthorityKeyIdentifier keyIdentifier() throws GeneralSecurityException {
    SubjectKeyIdentifier own =
        SubjectKeyIdentifier.fromExtensions(
            new JcaX509CertificateHolder(certificate).getExtensions());
    return own == null
        ? new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey())
        : new AuthorityKeyIdentifier(own.getKeyIdentifier());
  }

  private static X509v3CertificateBuilder builder(
      X500Principal issuer, X500Principal subject, PublicKey key, Instant now, Instant expiry)
      throws GeneralSecurityException, IOException {
    BigInteger serial = new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE);
    return new JcaX509v3CertificateBuilder(
            issuer, serial, Date.from(now.minus(CLOCK_SKEW)), Date.from(expiry), subject, key)
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
  }
}
