package dev.starling.cluster.joining;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.tls.ShownCertificate;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsEndpoint;
import dev.starling.cluster.tls.Token;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.security.auth.x500.X500Principal;

/**
 * Probes another node's control port before joining it. Akka retries forever with little
 * explanation; this probe reports within seconds why a join would fail. Stateless.
 */
public final class JoinProbe {
  private JoinProbe() {}

  /**
   * Checks that a node at this address is reachable with this process's token or certificate. If a
   * name resolves to several addresses, as localhost often does, each is tried.
   *
   * @param timeoutMs timeout for each address; at least 1
   * @return {@code node}, or its IP address if it was not found at the name's first address
   * @throws NodeException with one line that gives the cause and the remedy; a {@link
   *     SiteFoundException} if the node is a site
   */
  public static HostPort require(HostPort node, TlsCredential credential, int timeoutMs) {
    return require(node, credential, timeoutMs, timeoutMs);
  }

  /** Checks a node, which may take longer for its first handshake than its kernel to accept. */
  public static HostPort require(
      HostPort node, TlsCredential credential, int timeoutMs, int handshakeMs) {
    TlsEndpoint identity = credential.endpoint();
    InetAddress[] addresses = addresses(node.host());
    try (Socket socket = connect(node, addresses, timeoutMs)) {
      socket.setSoTimeout(handshakeMs);
      shakeHands(socket, node, credential, identity);
      InetAddress found = socket.getInetAddress();
      return found.equals(addresses[0]) ? node : new HostPort(HostNames.number(found), node.port());
    } catch (IOException fault) {
      throw cannotConnect(node, fault);
    }
  }

  private static NodeException cannotConnect(HostPort node, IOException fault) {
    return new NodeException(
        "cannot connect to a node at " + node + ": " + fault.getMessage(), fault);
  }

  private static InetAddress[] addresses(String host) {
    try {
      InetAddress[] named = InetAddress.getAllByName(host);
      // Many hosts files map localhost to the IPv4 loopback only.
      return host.equalsIgnoreCase("localhost")
          ? Stream.concat(Stream.of(named), Stream.of(InetAddress.getAllByName("::1")))
              .distinct()
              .toArray(InetAddress[]::new)
          : named;
    } catch (UnknownHostException unknown) {
      throw new NodeException(
          "unknown host " + host + ": check the name and its DNS record, or use the IP address",
          unknown);
    }
  }

  private static Socket connect(HostPort node, InetAddress[] addresses, int timeoutMs)
      throws IOException {
    IOException first = null;
    for (InetAddress address : addresses) {
      try {
        return connect(new InetSocketAddress(address, node.port()), timeoutMs);
      } catch (IOException fault) {
        first = first == null ? fault : first;
      }
    }
    if (first instanceof ConnectException) {
      throw new NodeException(
          "no node is listening at "
              + node
              + ": start it, wait if it is still starting, or check its port",
          first);
    }
    if (first instanceof SocketTimeoutException) {
      throw new NodeException(
          "no response from %s within %s s: check the address and the firewalls (run starling doctor on that machine)"
              .formatted(node, timeoutMs / 1000.0),
          first);
    }
    throw first;
  }

  private static Socket connect(InetSocketAddress address, int timeoutMs) throws IOException {
    Socket socket = new Socket();
    try {
      socket.connect(address, timeoutMs);
      return socket;
    } catch (IOException fault) {
      socket.close();
      throw fault;
    }
  }

  private static void shakeHands(
      Socket plain, HostPort at, TlsCredential credential, TlsEndpoint identity)
      throws IOException {
    String node = at.toString();
    try {
      ShownCertificate shown = new ShownCertificate(identity.trust());
      SSLSocketFactory sockets = identity.sockets(shown);
      try (SSLSocket socket = (SSLSocket) sockets.createSocket(plain, at.host(), at.port(), true)) {
        SSLParameters offer = socket.getSSLParameters();
        offer.setApplicationProtocols(new String[] {SiteFoundException.PROTOCOL_NAME});
        socket.setSSLParameters(offer);
        socket.startHandshake();
        requireTrusted(node, credential, shown);
        if (SiteFoundException.PROTOCOL_NAME.equals(socket.getApplicationProtocol())) {
          throw new SiteFoundException(node);
        }
      } catch (SocketTimeoutException slow) {
        throw new NodeException(
            "the node at %s accepted a connection, but did not complete the TLS handshake in time: try again if it is overloaded, or check the port"
                .formatted(node),
            slow);
      } catch (IOException fault) {
        if (shown.certificate().isEmpty()) {
          throw new NodeException(
              "the node at %s does not use TLS (%s): check the port, upgrade that node, or try again if it is shutting down"
                  .formatted(node, fault.getMessage()),
              fault);
        }
        requireTrusted(node, credential, shown);
        throw new NodeException(rejection(node, credential, fault), fault);
      }
    } catch (GeneralSecurityException fault) {
      throw new NodeException("this Java cannot use the certificates: " + fault, fault);
    }
  }

  /** Checks the certificate that the node has shown. Waiting cures none of these errors. */
  private static void requireTrusted(String node, TlsCredential credential, ShownCertificate shown)
      throws CertificateException {
    X509Certificate theirs = shown.certificate().orElseThrow();
    if (!shown.isTrusted()) {
      String problem = mismatch(node, credential, Token.isIssuerOf(theirs));
      X500Principal own = credential.endpoint().certificates().get(0).getSubjectX500Principal();
      throw credential instanceof Token && Token.isIssuerOf(theirs)
          ? new OtherTokenException(problem, own.equals(theirs.getSubjectX500Principal()))
          : new NodeException(problem);
    }
    credential.endpoint().requireNameInCommon(theirs, node);
  }

  private static String mismatch(String node, TlsCredential own, boolean peerHasToken) {
    if (own instanceof Token token) {
      return peerHasToken
          ? "the node at %s has another token than the one in %s: set %s here to what 'starling token' prints for the user who started that cluster"
              .formatted(node, token.source(), Token.VARIABLE)
          : "the node at " + node + " uses certificates, not a token: pass --tls DIR here too";
    }
    return peerHasToken
        ? "the node at %s uses a token, not certificates: leave out the certificate here and set %s, or give that node a certificate too"
            .formatted(node, Token.VARIABLE)
        : "the certificate of the node at %s is not signed by an authority in cluster.tls.authority, or is outside its validity period: add its authority to that file, or renew it"
            .formatted(node);
  }

  private static String rejection(String node, TlsCredential credential, IOException fault) {
    if (credential instanceof Token) {
      return "the node at %s has the same token, but broke off the handshake (%s): try again"
          .formatted(node, fault.getMessage());
    }
    if (credential.endpoint().subject().filter(Subject::isSubmitter).isPresent()) {
      return "the node at "
          + node
          + " rejected this submitter's certificate: a member of a group accepts no submitter, so"
          + " use a certificate with the role site; any other node needs the certificate's issuer"
          + " in its cluster.tls.authority";
    }
    return ("the node at %s rejected this node's certificate (%s): its cluster.tls.authority must"
            + " contain the issuer of this certificate")
        .formatted(node, fault.getMessage());
  }
}
