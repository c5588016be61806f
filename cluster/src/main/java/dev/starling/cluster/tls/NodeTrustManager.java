package dev.starling.cluster.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.X509TrustManager;
import org.slf4j.LoggerFactory;

/**
 * The trust manager of a node with certificates, which logs the remedy for a peer with a token.
 *
 * @param refusesSubmitters whether their handshake fails, so that they get an error at once; a
 *     connection that is closed later looks like a silent node
 */
record NodeTrustManager(TlsEndpoint own, X509TrustManager delegate, boolean refusesSubmitters)
    implements X509TrustManager {

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    // The members of groups have other subjects, and search the ports of all users.
    if (chain[0].getSubjectX500Principal().equals(TokenIdentity.SUBJECT)
        && own.isFirstRefusal(chain[0])) {
      LoggerFactory.getLogger(TlsSettings.class)
          .warn(
              "refused a peer that has a token instead of a certificate: if it should have access, give it a certificate, and pass --tls DIR there");
    }
    delegate.checkClientTrusted(chain, method);
    requireNoSubmitter(chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String method)
      throws CertificateException {
    delegate.checkServerTrusted(chain, method);
    requireNoSubmitter(chain[0]);
  }

  private void requireNoSubmitter(X509Certificate peer) throws CertificateException {
    if (refusesSubmitters && Subject.of(peer).filter(Subject::isSubmitter).isPresent()) {
      throw new CertificateException("the peer's certificate is a submitter's");
    }
  }

  /** Names no authority, because a peer would withhold a certificate of any other. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
