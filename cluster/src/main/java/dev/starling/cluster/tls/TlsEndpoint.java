package dev.starling.cluster.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** One end of mutual TLS: the key and certificates that it presents, and whom it trusts. */
public abstract sealed class TlsEndpoint permits TlsIdentity, TokenIdentity {
  /** In TLS 1.2 the handshake fails at the client too if the server rejects its certificate. */
  public static final String PROTOCOL = "TLSv1.2";

  /** The cipher suite of two ends with a token, whose keys are not RSA keys. */
  public static final String TOKEN_CIPHER_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";

  private static final char[] NO_PASSWORD = {};
  private static final int MAX_REFUSED = 100;

  private final Set<PublicKey> refused = new HashSet<>();

  public abstract PrivateKey key();

  /** Returns the certificate, followed by its intermediates. */
  public abstract List<X509Certificate> certificates();

  /** Returns a trust manager that accepts the holders of the same token, or of the same CAs. */
  public abstract X509TrustManager trust() throws GeneralSecurityException, IOException;

  /**
   * Checks that a peer's certificate shares a subject name with this end's, which is required in
   * addition to {@link #trust}.
   */
  public abstract void requireNameInCommon(X509Certificate peer, String node)
      throws CertificateException;

  /** Returns the name and the role in the certificate; empty if it carries no role. */
  public Optional<Subject> subject() {
    return Subject.of(certificates().get(0));
  }

  /** Returns a factory of sockets that present this end and verify peers with {@code trust}. */
  public SSLSocketFactory sockets(X509TrustManager trust)
      throws GeneralSecurityException, IOException {
    return context(PROTOCOL, trust).getSocketFactory();
  }

  /** Returns true once for each key, and so for each process with a token. */
  synchronized boolean isFirstRefusal(X509Certificate peer) {
    if (refused.size() == MAX_REFUSED) {
      refused.clear();
    }
    return refused.add(peer.getPublicKey());
  }

  SSLContext context(String protocol, X509TrustManager trust)
      throws GeneralSecurityException, IOException {
    KeyStore own = emptyStore();
    own.setKeyEntry("own", key(), NO_PASSWORD, certificates().toArray(Certificate[]::new));
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(own, NO_PASSWORD);
    SSLContext context = SSLContext.getInstance(protocol);
    context.init(keys.getKeyManagers(), new TrustManager[] {trust}, null);
    return context;
  }

  static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    // The store stays in memory. PKCS12 would spend 10,000 rounds of PBKDF2 on each use of the key.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, NO_PASSWORD);
    return store;
  }
}
