package dev.starling.cluster.tls;

import akka.pki.pem.DERPrivateKeyLoader;
import akka.pki.pem.PEMDecoder;
import akka.pki.pem.PEMLoadingException;
import dev.starling.cluster.NodeException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.interfaces.RSAPrivateKey;

/**
 * Reads a private key the way Akka does: RSA in PKCS#8 or PKCS#1, as openssl writes it. For any
 * other key, the error says how to produce a usable one. Stateless.
 */
final class PrivateKeyFile {
  private static final String NEW_KEY =
      "create an RSA key and a certificate with openssl req -newkey rsa:3072 -noenc";

  private PrivateKeyFile() {}

  /**
   * Reads the key in {@code file}.
   *
   * @param setting the configuration key that names the file, for errors
   * @throws NodeException with one line that gives the problem and the command that fixes it
   */
  static RSAPrivateKey read(String setting, Path file) {
    String text = new String(TlsIdentity.bytes(setting, file), StandardCharsets.ISO_8859_1);
    if (text.contains("ENCRYPTED")) {
      throw refused(
          setting, file, "is password-protected, and a node cannot prompt for a password", null);
    }
    if (text.contains("-----BEGIN EC ")) {
      throw TlsIdentity.refused(setting, file, "is an EC key, not RSA: " + NEW_KEY, null);
    }
    try {
      PrivateKey key = DERPrivateKeyLoader.load(PEMDecoder.decode(text.strip()));
      return (RSAPrivateKey) KeyFactory.getInstance("RSA").translateKey(key);
    } catch (PEMLoadingException unknown) {
      throw refused(setting, file, "is not a PEM file that contains only a private key", unknown);
    } catch (GeneralSecurityException | RuntimeException other) {
      throw TlsIdentity.refused(setting, file, "contains no RSA key: " + NEW_KEY, other);
    }
  }

  /** Creates the error for a file whose key may be usable after conversion. */
  private static NodeException refused(String setting, Path file, String what, Exception cause) {
    String command = "; convert it with: openssl pkey -in %1$s -out %1$s.pem";
    return TlsIdentity.refused(setting, file, what + command.formatted(file), cause);
  }
}
