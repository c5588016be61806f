package dev.starling.cluster.site;

import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.cluster.tls.ReloadingIdentity;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsEndpoint;
import dev.starling.cluster.tls.TlsIdentity;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.site.Caller;
import dev.starling.site.SiteCodec;
import dev.starling.site.SiteSignatures;
import dev.starling.site.TicketVerifier;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.agrona.concurrent.SystemEpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The token or the TLS files of a site or a submitter, whose renewal it follows. Secures
 * connections, and signs and verifies tickets. A ticket holds the signer's certificate chain, the
 * request, and a SHA256withRSA signature over both. A site's signature of a statement holds the
 * chain and such a signature, under another context.
 *
 * <p>With a token, which sites allow only on loopback, every party has every role, so nothing is
 * signed. A process with TLS files refuses such connections and tickets. Thread-safe.
 */
public final class Credentials implements TicketVerifier, SiteSignatures {
  private static final Logger LOG = LoggerFactory.getLogger(Credentials.class);
  private static final String ALGORITHM = "SHA256withRSA";
  private static final byte[] CONTEXT = "starling site ticket 1".getBytes(StandardCharsets.UTF_8);
  private static final byte[] STATEMENT_CONTEXT =
      "starling site statement 1".getBytes(StandardCharsets.UTF_8);
  private static final byte[] EMPTY = {};

  private static final String[] TLS_VERSIONS = {TlsEndpoint.PROTOCOL};

  private static final String[] CIPHER_SUITES = {
    "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
    TlsEndpoint.TOKEN_CIPHER_SUITE
  };

  private final TlsCredential credential;

  /** Null without certificates. */
  private final ReloadingIdentity files;

  /**
   * Reads the TLS files, if any.
   *
   * @throws NodeException if they are unusable
   */
  public Credentials(TlsCredential credential) {
    this.credential = credential;
    files = settings().map(found -> new ReloadingIdentity(found, now(), LOG::warn)).orElse(null);
  }

  /**
   * Requires a certificate with the role site, or else that only this machine can reach the site.
   *
   * @param hosts the addresses to which the site binds and which it advertises
   * @throws IllegalArgumentException with one line that says how to get a certificate
   */
  public void requireOfSite(String... hosts) {
    String remedy = "make one with 'starling certificate request DIR --name NAME --role site'";
    if (files == null) {
      for (String host : hosts) {
        if (!isLoopback(host)) {
          throw new IllegalArgumentException(
              "a site at " + host + " needs a certificate, as anywhere but on loopback: " + remedy);
        }
      }
      return;
    }
    Optional<Subject> subject = identity().subject();
    if (subject.isEmpty() || subject.get().role() != Role.SITE) {
      throw new RefusedException(
          PolicyRule.PEERS,
          "%s %s, and a site needs a certificate with the role site: %s"
              .formatted(
                  settings().orElseThrow().certificate(),
                  subject.map(found -> "is for " + found).orElse("carries no role"),
                  remedy));
    }
  }

  private static boolean isLoopback(String host) {
    try {
      return Stream.of(InetAddress.getAllByName(host)).allMatch(InetAddress::isLoopbackAddress);
    } catch (UnknownHostException unknown) {
      return false;
    }
  }

  public Optional<TlsSettings> settings() {
    return credential.certificates();
  }

  TlsCredential credential() {
    return credential;
  }

  /** Returns the name in the own certificate; empty without a certificate that carries a role. */
  public Optional<String> name() {
    return files == null ? Optional.empty() : identity().subject().map(Subject::name);
  }

  /** Warns, at most once a day, if the certificate expires soon. */
  void checkExpiry() {
    if (files != null) {
      files.checkExpiry(now());
    }
  }

  /** Returns the socket after a handshake of mutual TLS. */
  SSLSocket secure(Socket plain, boolean isClient) throws IOException {
    TlsEndpoint identity = files == null ? credential.endpoint() : identity();
    try {
      String host = plain.getInetAddress().getHostAddress();
      SSLSocket socket =
          (SSLSocket)
              identity.sockets(identity.trust()).createSocket(plain, host, plain.getPort(), true);
      socket.setUseClientMode(isClient);
      SSLParameters parameters = new SSLParameters(CIPHER_SUITES, TLS_VERSIONS);
      parameters.setNeedClientAuth(true);
      parameters.setApplicationProtocols(new String[] {SiteFoundException.PROTOCOL_NAME});
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      identity.requireNameInCommon(certificateOf(socket), host);
      if (!SiteFoundException.PROTOCOL_NAME.equals(socket.getApplicationProtocol())) {
        throw new SSLException("the other side does not speak the protocol of sites");
      }
      return socket;
    } catch (GeneralSecurityException | NodeException refused) {
      throw new SSLException(refused.getMessage(), refused);
    }
  }

  /** Returns the party at the other end of a socket from {@link #secure}. */
  Caller callerOf(SSLSocket secured) throws IOException {
    if (files == null) {
      return Caller.LOCAL;
    }
    return Subject.of(certificateOf(secured))
        .map(subject ->
            subject.isSubmitter() ? Caller.submitter(subject.name()) : Caller.site(subject.name()))
        .orElse(new Caller("", false, false));
  }

  private static X509Certificate certificateOf(SSLSocket socket) throws IOException {
    return (X509Certificate) socket.getSession().getPeerCertificates()[0];
  }

  public byte[] sign(SiteRequest request) {
    byte[] payload = SiteCodec.write(request);
    if (files == null) {
      return Fields.join(EMPTY, payload, EMPTY);
    }
    return signed(CONTEXT, payload, (chain, signature) -> Fields.join(chain, payload, signature));
  }

  @Override
  public byte[] signStatement(String statement) {
    return files == null
        ? EMPTY
        : signed(STATEMENT_CONTEXT, statement.getBytes(StandardCharsets.UTF_8), Fields::join);
  }

  @Override
  public boolean isSignedBy(String site, String statement, byte[] signature) {
    if (files == null) {
      return true;
    }
    try {
      byte[][] fields = Fields.split(signature, 2);
      X509Certificate signer = trusted(fields[0]);
      byte[] content =
          Fields.join(STATEMENT_CONTEXT, fields[0], statement.getBytes(StandardCharsets.UTF_8));
      return Subject.of(signer)
              .filter(subject -> subject.role() == Role.SITE && subject.name().equals(site))
              .isPresent()
          && isValid(signer, content, fields[1]);
    } catch (RefusedException untrusted) {
      return false;
    }
  }

  /**
   * @param join combines the own certificate chain and the signature
   */
  private byte[] signed(byte[] context, byte[] payload, BinaryOperator<byte[]> join) {
    TlsIdentity identity = identity();
    try {
      ByteArrayOutputStream chain = new ByteArrayOutputStream();
      for (X509Certificate certificate : identity.certificates()) {
        chain.writeBytes(certificate.getEncoded());
      }
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initSign(identity.key());
      signature.update(Fields.join(context, chain.toByteArray(), payload));
      return join.apply(chain.toByteArray(), signature.sign());
    } catch (GeneralSecurityException unusable) {
      throw new NodeException("this Java cannot sign with the TLS key: " + unusable, unusable);
    }
  }

  @Override
  public Verified verify(byte[] ticket) {
    byte[][] fields = Fields.split(ticket, 3);
    if (files == null) {
      return new Verified(Caller.LOCAL_NAME, fields[1]);
    }
    X509Certificate signer = trusted(fields[0]);
    if (!isValid(signer, Fields.join(CONTEXT, fields[0], fields[1]), fields[2])) {
      throw refused("the signature does not match the message");
    }
    Subject submitter =
        Subject.of(signer)
            .filter(Subject::isSubmitter)
            .orElseThrow(() ->
                new RefusedException(
                    PolicyRule.SUBMITTERS,
                    "the request is not signed with a submitter's certificate"));
    return new Verified(submitter.name(), fields[1]);
  }

  private X509Certificate trusted(byte[] encodedChain) {
    TlsIdentity identity = identity();
    try {
      X509Certificate[] chain =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(encodedChain))
              .toArray(X509Certificate[]::new);
      if (chain.length == 0) {
        throw refused("the message is not signed");
      }
      identity.trust().checkClientTrusted(chain, "RSA");
      identity.requireNameInCommon(chain[0], "");
      return chain[0];
    } catch (GeneralSecurityException | IOException | NodeException untrusted) {
      LOG.debug("untrusted certificate in a signed message", untrusted);
      throw refused("the certificate has expired, or is not from this cluster's authority");
    }
  }

  private static boolean isValid(X509Certificate signer, byte[] content, byte[] claimed) {
    try {
      Signature signature = Signature.getInstance(ALGORITHM);
      signature.initVerify(signer);
      signature.update(content);
      return signature.verify(claimed);
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  private TlsIdentity identity() {
    return files.current(now());
  }

  private static RefusedException refused(String reason) {
    return new RefusedException(PolicyRule.SIGNATURE, reason);
  }

  private static Instant now() {
    return Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time());
  }
}
