package dev.starling.cluster.tls;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.remote.artery.tcp.SSLEngineProvider;
import com.typesafe.config.Config;
import dev.starling.cluster.NodeException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.agrona.concurrent.SystemEpochClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Mutual TLS for Akka Artery. Replaces Akka's {@code RotatingKeysSSLEngineProvider}, which reads
 * only the first certificate of each file and so supports neither chains nor bundles. With
 * certificates, the protocol and cipher suites come from that provider's settings, and peers are
 * verified as there: by a subject name in common, not by host name.
 *
 * <p>Each new connection uses the current content of the files. Thread-safe.
 */
public final class TlsEngineProvider implements SSLEngineProvider {
  private static final String SETTINGS = "akka.remote.artery.ssl.rotating-keys-engine";

  /** Akka settings that refuse every connection from or to the certificate of a submitter. */
  public static final String WITHOUT_SUBMITTERS = SETTINGS + ".refuse-submitters = on\n";

  private static final Logger LOG = LoggerFactory.getLogger(TlsEngineProvider.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  private final Supplier<TlsEndpoint> endpoint;
  private final String protocol;
  private final String[] cipherSuites;
  private final boolean refusesSubmitters;

  public TlsEngineProvider(ActorSystem system, TlsCredential credential) {
    Config settings = system.settings().config().getConfig(SETTINGS);
    refusesSubmitters =
        settings.hasPath("refuse-submitters") && settings.getBoolean("refuse-submitters");
    if (credential instanceof TlsSettings files) {
      protocol = settings.getString("protocol");
      cipherSuites = settings.getStringList("enabled-algorithms").toArray(String[]::new);
      endpoint = reloading(files, system);
    } else {
      protocol = TlsEndpoint.PROTOCOL;
      cipherSuites = new String[] {TlsEndpoint.TOKEN_CIPHER_SUITE};
      endpoint = credential::endpoint;
    }
    TransportShutdownWatchdog.start((ExtendedActorSystem) system);
  }

  private static Supplier<TlsEndpoint> reloading(TlsSettings files, ActorSystem system) {
    ReloadingIdentity identity = new ReloadingIdentity(files, now(), LOG::warn);
    identity.checkExpiry(now());
    // A stable cluster opens no connection for months, so handshakes cannot drive the check.
    system
        .scheduler()
        .scheduleWithFixedDelay(
            CHECK_INTERVAL, CHECK_INTERVAL, () -> identity.checkExpiry(now()), system.dispatcher());
    return () -> identity.current(now());
  }

  @Override
  public SSLEngine createServerSSLEngine(String hostname, int port) {
    SSLEngine engine = engine(hostname, port);
    engine.setUseClientMode(false);
    engine.setNeedClientAuth(true);
    return engine;
  }

  @Override
  public SSLEngine createClientSSLEngine(String hostname, int port) {
    SSLEngine engine = engine(hostname, port);
    engine.setUseClientMode(true);
    return engine;
  }

  @Override
  public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
    return verifyPeer(hostname, session);
  }

  @Override
  public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
    return verifyPeer(hostname, session);
  }

  private SSLEngine engine(String hostname, int port) {
    TlsEndpoint current = endpoint.get();
    try {
      X509TrustManager trust =
          current instanceof TlsIdentity
              ? new NodeTrustManager(current, current.trust(), refusesSubmitters)
              : current.trust();
      // A context per connection resumes no session, so every handshake validates the peer's chain.
      SSLEngine engine = current.context(protocol, trust).createSSLEngine(hostname, port);
      engine.setEnabledProtocols(new String[] {protocol});
      engine.setEnabledCipherSuites(cipherSuites);
      return engine;
    } catch (GeneralSecurityException | IOException unusable) {
      throw new NodeException("this Java cannot use the certificates: " + unusable, unusable);
    }
  }

  private Option<Throwable> verifyPeer(String hostname, SSLSession session) {
    try {
      X509Certificate peer = (X509Certificate) session.getPeerCertificates()[0];
      endpoint.get().requireNameInCommon(peer, hostname);
      return Option.empty();
    } catch (GeneralSecurityException | IOException | NodeException refused) {
      return Option.apply(refused);
    }
  }

  private static Instant now() {
    return Instant.ofEpochMilli(SystemEpochClock.INSTANCE.time());
  }
}
