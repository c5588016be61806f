package dev.starling.cluster.tls;

import java.util.Optional;

/** The proof that a process belongs to a cluster: a certificate, or else a token. */
public sealed interface TlsCredential permits TlsSettings, Token {

  /**
   * Returns the certificate files if there are any, or else {@link Token#ofUser()}.
   *
   * @throws dev.starling.cluster.NodeException if the token is needed and unusable
   */
  static TlsCredential orToken(Optional<TlsSettings> certificates) {
    return certificates.isPresent() ? certificates.get() : Token.ofUser();
  }

  /** Returns the certificate files; empty for a token. */
  default Optional<TlsSettings> certificates() {
    return this instanceof TlsSettings files ? Optional.of(files) : Optional.empty();
  }

  /**
   * Returns the keys for a handshake, from the current content of any files.
   *
   * @throws dev.starling.cluster.NodeException if the files are unusable
   */
  TlsEndpoint endpoint();
}
