package dev.starling.cluster.tls;

import dev.starling.data.Digests;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.RSAPublicKeySpec;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.bouncycastle.util.encoders.DecoderException;

/** A certificate signing request (PKCS#10) for a name and a role. */
public record CertificateRequest(Subject subject, RSAPublicKey key) {
  /** The name of the request that {@link #create} writes. */
  public static final String FILE = "tls.csr";

  private static final int KEY_BITS = 3072;
  private static final int MIN_KEY_BITS = 2048;
  private static final int FINGERPRINT_BYTES = 16;

  /**
   * Writes a request into {@code directory}, for the key that is there or else for a new one.
   *
   * @throws dev.starling.cluster.NodeException if the existing key is unusable
   */
  public static CertificateRequest create(Path directory, Subject subject) {
    Path keyFile = directory.resolve(TlsSettings.KEY_FILE);
    if (!PemFiles.exists(keyFile)) {
      PemFiles.writeKey(keyFile, newKeyPair().getPrivate());
    }
    try {
      RSAPrivateCrtKey key = (RSAPrivateCrtKey) PrivateKeyFile.read("the key", keyFile);
      RSAPublicKey publicKey =
          (RSAPublicKey)
              KeyFactory.getInstance("RSA")
                  .generatePublic(new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent()));
      PKCS10CertificationRequest request =
          new JcaPKCS10CertificationRequestBuilder(subject.principal(), publicKey)
              .build(signer(key));
      PemFiles.write(directory.resolve(FILE), "CERTIFICATE REQUEST", request.getEncoded());
      return new CertificateRequest(subject, publicKey);
    } catch (GeneralSecurityException | OperatorCreationException | IOException unusable) {
      throw TlsIdentity.refused("the key", keyFile, "cannot sign a request: " + unusable, unusable);
    }
  }

  /**
   * Reads a request and verifies that its author holds the key. Extensions are ignored.
   *
   * @throws IllegalArgumentException with one line that says what is wrong with the file
   */
  public static CertificateRequest read(Path file) {
    String text = new String(TlsIdentity.bytes("the request", file), StandardCharsets.ISO_8859_1);
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      if (!(parser.readObject() instanceof PKCS10CertificationRequest request)) {
        throw invalid(file, "is not a certificate request in PEM", null);
      }
      if (!(new JcaPKCS10CertificationRequest(request).getPublicKey() instanceof RSAPublicKey key)
          || key.getModulus().bitLength() < MIN_KEY_BITS) {
        throw invalid(file, "is not for an RSA key of at least " + MIN_KEY_BITS + " bits", null);
      }
      if (!request.isSignatureValid(new JcaContentVerifierProviderBuilder().build(key))) {
        throw invalid(file, "is not signed by its own key", null);
      }
      Subject subject =
          Subject.of(new X500Principal(request.getSubject().getEncoded()))
              .orElseThrow(() -> invalid(file, "has no subject /O=NAME/OU=ROLE", null));
      return new CertificateRequest(subject, key);
    } catch (IOException
        | DecoderException
        | GeneralSecurityException
        | OperatorCreationException
        | PKCSException malformed) {
      throw invalid(file, "is a damaged certificate request", malformed);
    }
  }

  /** Returns the first 128 bits of the key's SHA-256, to be compared over a second channel. */
  public String fingerprint() {
    String digits = Digests.sha256(key.getEncoded()).substring(0, 2 * FINGERPRINT_BYTES);
    return digits.replaceAll("(.{4})(?!$)", "$1-");
  }

  static KeyPair newKeyPair() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(KEY_BITS);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException absent) {
      throw new IllegalStateException("every JDK has RSA", absent);
    }
  }

  static ContentSigner signer(PrivateKey key) throws OperatorCreationException {
    return new JcaContentSignerBuilder("SHA256withRSA").build(key);
  }

  private static IllegalArgumentException invalid(Path file, String what, Exception cause) {
    return new IllegalArgumentException(
        file + " " + what + ": make one with 'starling certificate request'", cause);
  }
}
