package dev.starling.cluster.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;

/**
 * A trust manager that also rejects the certificates of submitters. The handshake then fails, so
 * the submitter gets an error at once; a connection that is closed later looks like a silent node.
 */
record SubmitterFilter(X509TrustManager delegate) implements X509TrustManager {

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    delegate.checkClientTrusted(chain, method);
    requireNoSubmitter(chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    delegate.checkServerTrusted(chain, method);
    requireNoSubmitter(chain[0]);
  }

  private static void requireNoSubmitter(X509Certificate peer) throws CertificateException {
    if (Subject.of(peer).filter(Subject::isSubmitter).isPresent()) {
      throw new CertificateException("the peer's certificate is a submitter's");
    }
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return delegate.getAcceptedIssuers();
  }
}
