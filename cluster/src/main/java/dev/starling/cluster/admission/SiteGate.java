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
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.concurrent.EpochClock;

/**
 * Decides whose signed messages a site obeys, by the name and the role in the signer's certificate.
 * Each method throws a {@link RefusedException} for a message that the site must ignore.
 * Thread-safe.
 */
public final class SiteGate {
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

  /** Admits a {@link StopRequest#ofSite} that the site's own certificate signed, and audits it. */
  public void admitSiteStop(byte[] signed) {
    admitStop(
        "",
        signed,
        message -> message.hasRole(Role.SITE) && isOwn(message.name()),
        "a site is stopped only with its own certificate");
  }

  /** Admits a {@link StopRequest#ofRun} that the run's submitter signed, and audits it. */
  public void admitRunStop(String runId, String submitter, byte[] signed) {
    admitStop(
        runId,
        signed,
        message -> message.hasRole(Role.SUBMITTER) && message.name().equals(submitter),
        "a run is stopped only with the certificate of its submitter, " + submitter);
  }

  private void admitStop(String runId, byte[] signed, Predicate<Signed> mayStop, String otherwise) {
    String who = "";
    try {
      Signed message = credentials.verify(StopRequest.PURPOSE, signed);
      who = message.name();
      StopRequest request = StopRequest.decode(message.payload());
      if (!mayStop.test(message) || !request.runId().equals(runId)) {
        throw new RefusedException(Rule.STOP, otherwise);
      }
      if (!request.isFreshAt(clock.time())) {
        throw new RefusedException(
            Rule.REPLAY,
            "the request's time is over %d minutes from this site's: check both clocks"
                .formatted(StopRequest.VALIDITY.toMinutes()));
      }
      audit.recordOnce("stopped", runId, request.id(), who);
    } catch (RefusedException refusal) {
      audit.refused(runId, who, refusal);
      throw refusal;
    }
  }
}
