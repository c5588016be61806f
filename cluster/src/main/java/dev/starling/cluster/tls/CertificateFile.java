package dev.starling.cluster.tls;

import dev.starling.cluster.NodeException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads all certificates of a PEM file: a single one, a chain or a bundle. Stateless. */
final class CertificateFile {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", Pattern.DOTALL);

  private CertificateFile() {}

  /**
   * Returns the certificates in file order, at least one. Text between them is ignored.
   *
   * @param setting the configuration key that names the file, for errors
   * @throws NodeException if the file is unreadable or holds no certificate
   */
  static List<X509Certificate> read(String setting, Path file) {
    String text = new String(TlsIdentity.bytes(setting, file), StandardCharsets.ISO_8859_1);
    List<String> blocks = BLOCK.matcher(text).results().map(MatchResult::group).toList();
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      // A file without PEM blocks may be one certificate in DER.
      for (String block : blocks.isEmpty() ? List.of(text) : blocks) {
        byte[] encoded = block.getBytes(StandardCharsets.ISO_8859_1);
        certificates.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(encoded)));
      }
    } catch (CertificateException malformed) {
      throw TlsIdentity.refused(
          setting, file, "is not a PEM certificate: " + malformed.getMessage(), malformed);
    }
    return certificates;
  }
}
