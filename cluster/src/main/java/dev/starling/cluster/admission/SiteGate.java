package dev.starling.cluster.admission;

import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.Subject;
import dev.starling.cluster.tls.TlsIdentity;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.policy.AuditLog;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Rule;
import dev.starling.policy.SitePolicy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import org.agrona.concurrent.EpochClock;

/**
 * Decides whose signed messages a site obeys, by the name and the role in the signer's certificate.
 * Each method throws a {@link RefusedException} for a message that the site must ignore.
 * Thread-safe.
 */
public final class SiteGate {
  /** Largest difference between the time at which a request is signed and the site's clock. */
  private static final Duration VALIDITY = Duration.ofMinutes(10);

  private final SitePolicy policy;
  private final Credentials credentials;
  private final AuditLog audit;
  private final EpochClock clock;

  public SiteGate(SitePolicy policy, Credentials credentials, AuditLog audit, EpochClock clock) {
    this.policy = policy;
    this.credentials = credentials;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * Requires a certificate with the role site, or else that only this machine can reach the site.
   *
   * @param hosts the addresses to which the node binds and which it advertises
   * @throws IllegalArgumentException with one line that says how to get a certificate
   */
  public static void requireCertificate(Optional<TlsSettings> tls, String... hosts) {
    String remedy = "make one with 'starling certificate request DIR --name NAME --role site'";
    if (tls.isEmpty()) {
      for (String host : hosts) {
        if (!isLoopback(host)) {
          throw new IllegalArgumentException(
              "a site at " + host + " needs a certificate, as anywhere but on loopback: " + remedy);
        }
      }
      return;
    }
    Optional<Subject> subject = TlsIdentity.read(tls.get()).subject();
    if (subject.isEmpty() || subject.get().role() != Role.SITE) {
      throw new RefusedException(
          Rule.PEERS,
          "%s %s, and a site needs a certificate with the role site: %s"
              .formatted(
                  tls.get().certificate(),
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

  /** Returns a message that a submitter of the policy signed. */
  public Signed admitSubmitter(String purpose, byte[] signed) {
    Signed message = credentials.verify(purpose, signed);
    if (!message.hasRole(Role.SUBMITTER)) {
      throw new RefusedException(
          Rule.SUBMITTERS,
          "the certificate of " + message.name() + " is a site's, and a run needs a submitter's");
    }
    if (!policy.allowsSubmitter(message.name())) {
      throw new RefusedException(
          Rule.SUBMITTERS, "this site accepts no runs from " + message.name());
    }
    return message;
  }

  /** Returns a message that a peer of the policy, or this site itself, signed. */
  public Signed admitPeer(String purpose, byte[] signed) {
    Signed message = credentials.verifySite(purpose, signed);
    if (message.certificate().isPresent()) {
      requirePeer(message.name());
    }
    return message;
  }

  /** Requires that the policy allows each of the sites that a request lists. */
  public void requirePeers(Collection<String> names) {
    names.forEach(this::requirePeer);
  }

  private void requirePeer(String name) {
    if (!policy.allowsPeer(name) && !isOwn(name)) {
      throw new RefusedException(
          Rule.PEERS, "this site does not train with " + RefusedException.quote(name));
    }
  }

  private boolean isOwn(String name) {
    return credentials.name().orElse(Credentials.LOCAL).equals(name);
  }

  /** Requires that the site's own certificate signed a request to stop the site. */
  public void requireOwn(Signed message) {
    if (!message.hasRole(Role.SITE) || !isOwn(message.name())) {
      throw new RefusedException(Rule.STOP, "a site is stopped only with its own certificate");
    }
  }

  /**
   * Records a verified request in the audit log, unless it is a replay: the log holds it already,
   * or it was signed more than {@link #VALIDITY} from now.
   *
   * @param event the name of the audit log's entry
   */
  public void admitOnce(String event, String runId, Signed request) {
    long nowMs = clock.time();
    long signedMs = request.signedMs();
    if (signedMs < nowMs - VALIDITY.toMillis() || signedMs > nowMs + VALIDITY.toMillis()) {
      throw new RefusedException(
          Rule.REPLAY,
          "the request's time is over %d minutes from this site's: check both clocks"
              .formatted(VALIDITY.toMinutes()));
    }
    audit.recordOnce(event, runId, request.id(), request.name());
  }
}
