package dev.starling.cluster.tls;

import dev.starling.cluster.NodeException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The credential files of a node or a client for mutual TLS on the control plane.
 *
 * @param key RSA private key, in PEM without a password
 * @param certificate the certificate of that key, followed by any intermediates, in PEM; all
 *     certificates of one cluster share a subject name
 * @param authority the certificates of one or more trusted authorities, in PEM
 */
public record TlsSettings(Path key, Path certificate, Path authority) implements TlsCredential {
  public static final String KEY_FILE = "tls.key";
  public static final String CERTIFICATE_FILE = "tls.pem";
  public static final String AUTHORITY_FILE = "ca.pem";

  /** Returns the files that {@code starling certificate} writes into a directory. */
  public static TlsSettings of(Path directory) {
    return new TlsSettings(
        directory.resolve(KEY_FILE),
        directory.resolve(CERTIFICATE_FILE),
        directory.resolve(AUTHORITY_FILE));
  }

  /** Returns {@link #of} the directory; empty if it holds neither a key nor a certificate. */
  public static Optional<TlsSettings> in(Path directory) {
    return Optional.of(of(directory))
        .filter(files -> PemFiles.exists(files.key()) || PemFiles.exists(files.certificate()));
  }

  /**
   * Reads the files and validates them against each other.
   *
   * @return these settings
   * @throws NodeException with one line that names the setting, the file and what is wrong with it
   */
  public TlsSettings requireUsable() {
    TlsIdentity.read(this);
    return this;
  }

  @Override
  public TlsIdentity endpoint() {
    return TlsIdentity.read(this);
  }
}
