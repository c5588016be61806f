package dev.starling.cluster.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/**
 * A trust manager for probes, which send no data. It records the server's certificate, and lets the
 * handshake go on even with an untrusted one, so that the server sees and logs the mismatch too.
 * The caller must check {@link #isTrusted}. Used by one thread.
 */
public final class ShownCertificate implements X509TrustManager {
  private final X509TrustManager delegate;
  private X509Certificate shown;
  private boolean trusted;

  public ShownCertificate(X509TrustManager delegate) {
    this.delegate = delegate;
  }

  /** Returns the certificate that the server presented, if the handshake got that far. */
  public Optional<X509Certificate> certificate() {
    return Optional.ofNullable(shown);
  }

  /** Returns whether the certificate is valid and issued by a trusted authority. */
  public boolean isTrusted() {
    return trusted;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String method) {
    shown = chain[0];
    try {
      delegate.checkServerTrusted(chain, method);
      trusted = true;
    } catch (CertificateException untrusted) {
      trusted = false;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    delegate.checkClientTrusted(chain, method);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return delegate.getAcceptedIssuers();
  }
}
